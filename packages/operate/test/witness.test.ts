/** The two sides of a request for a cosignature. */
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { createSigner, signCheckpoint, TileReader } from "@sealane/ledger/witness";
import { serve } from "@sealane/test-support/s3";
import { expect, onTestFinished, test } from "vitest";
import { askWitness } from "../src/publisher/ask-witness.js";
import { witnessServer } from "../src/witness/witness-server.js";

const log = createSigner("log", "example.com/log", new Uint8Array(32));
const signer = createSigner("witness", "w", new Uint8Array(32).fill(1));
const tree = { size: 1, root: new Uint8Array(32).fill(1) };

test("gives no cosignature that it could not store", async () => {
  const errors: unknown[] = [];
  const directory = { signer, state: undefined, save: () => Promise.reject(new Error("the disk is full")) };
  const { server, stop } = witnessServer({
    directory,
    logs: [log.key],
    onDecision() {},
    onError: (e) => errors.push(e),
  });
  onTestFinished(stop);
  await once(server.listen(0, "127.0.0.1"), "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/add-checkpoint`;
  const answer = await fetch(url, { method: "POST", body: `old 0\n\n${signCheckpoint(log, tree)}` });
  expect([answer.status, await answer.text(), errors.length]).toEqual([500, expect.not.stringContaining("—"), 1]);
});

test.each([
  [200, "— w AAAAAAAA\n", "refused"],
  [200, "<html>", "refused"],
  [200, "a".repeat(140_000), "unreachable"],
  [409, "0\n", "refused"],
  [409, "18446744073709551615\n", "refused"],
  [409, "-1\n", "refused"],
  [409, "", "refused"],
  [409, "<html>Conflict</html>", "refused"],
  [422, "", "refused"],
  [502, "", "unreachable"],
  [307, "", "unreachable"],
  [404, "", "refused"],
])("a publisher takes nothing from a witness that answers %i (%#)", async (status, body, type) => {
  const { host } = await serve((_, response) => void response.writeHead(status, { location: "/" }).end(body));
  const tiles = new TileReader({ read: async () => undefined }, tree);
  const offer = { note: signCheckpoint(log, tree), size: 1, tiles };
  expect(await askWitness(`http://${host}`, signer.key, offer, 0)).toMatchObject({ type });
});
