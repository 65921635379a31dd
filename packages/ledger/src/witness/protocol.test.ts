import { createSigner, signCheckpoint, TileReader } from "@sealane/verify/parts";
import { base64 } from "@sealane/wire";
import { expect, test } from "vitest";
import { entriesOf, logOf, signerOf, slowRoot } from "../../test/witness.js";
import { decideCosigning, formatCosignRequest } from "./protocol.js";

const log = signerOf("log", "log");
const entries = entriesOf(12);
const fork = entries.with(2, new Uint8Array(32));
const known = signCheckpoint(log, { size: 5, root: slowRoot(entries.slice(0, 5)) });
const state = { signer: signerOf("witness", "w"), logs: [log.key], notes: new Map([["log", known]]) };

async function requestFor(history: Uint8Array[], oldSize: number, signer = log): Promise<string> {
  const { place, tree } = await logOf(history);
  const proof = oldSize > tree.size ? [] : await new TileReader(place, tree).consistencyProof(oldSize);
  return formatCosignRequest(oldSize, proof, signCheckpoint(signer, tree));
}

const good = await requestFor(entries, 5);

test.each<[string, number, string | Promise<string>]>([
  ["growth", 200, good],
  ["the same again", 200, requestFor(entries.slice(0, 5), 5)],
  ["a fork of the same size", 422, requestFor(fork.slice(0, 5), 5)],
  ["a longer fork", 422, requestFor(fork, 5)],
  ["a fork that claims to be the first checkpoint", 409, requestFor(fork, 0)],
  ["a cut-off end", 409, requestFor(entries.slice(0, 4), 4)],
  ["a cut-off end with the right old size", 400, requestFor(entries.slice(0, 4), 5)],
  ["another key", 403, requestFor(entries, 5, createSigner("log", "log", new Uint8Array(32)))],
  ["another origin", 404, requestFor(entries, 5, signerOf("log", "other"))],
  ["no proof", 422, good.replace(/\n.*?\n\n/s, "\n\n")],
  ["a leading zero", 400, good.replace("old 5", "old 05")],
  ["a size above 2^53", 400, good.replace("\n12\n", "\n9007199254740993\n")],
  ["a proof of 64 hashes", 400, good.replace("\n", `\n${`${base64(new Uint8Array(32))}\n`.repeat(64)}`)],
  ["a carriage return", 400, good.replace("log\n", "log\r\n")],
  ["no signature", 400, good.replace(/—.*\n/, "")],
  ["nothing", 400, ""],
])("%s gets %i", async (_, status, request) => {
  expect(decideCosigning(state, await request, 1).status).toBe(status);
});

test("stores no signature that it has not verified", () => {
  const decision = decideCosigning(state, `${good}— stranger AAAAAAAA\n`, 1);
  expect(decision).toMatchObject({ status: 200, note: expect.stringMatching(/\n\n— log \S+\n— w \S+\n$/) });
});

test("an empty log must have the root of the empty tree", () => {
  const statusOf = (root: Uint8Array) =>
    decideCosigning({ ...state, notes: new Map() }, `old 0\n\n${signCheckpoint(log, { size: 0, root })}`, 1).status;
  expect([statusOf(slowRoot([])), statusOf(new Uint8Array(32))]).toEqual([200, 422]);
});
