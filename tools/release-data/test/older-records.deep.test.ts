/** Opens the data of releases from before proofs. Their receipts and histories must stay. */
import { join } from "node:path";
import { verifyProof } from "@sealane/ledger/proof";
import { webCrypto } from "@sealane/ledger/receipt";
import { fieldsOf } from "@sealane/wire";
import { expect, test } from "vitest";
import { commit, contentAt } from "../src/ask.js";
import { hasProofs, until } from "../src/programs.js";
import { clientOf, dataOf, expectWhole, RELEASES, serviceIn, TODAY } from "./support.js";
import { HERE } from "./today.js";

const BEFORE_PROOFS = RELEASES.filter((each) => !hasProofs(each));

test.each(BEFORE_PROOFS)("a service of %s gets stamps, and its receipts and histories stay", async (release) => {
  const { dir, report } = await dataOf(release);
  const service = serviceIn(join(dir, "records"));
  await service.resume(TODAY, service.nodes, "--public", "--upgrade-after", "1");
  await until(async () => Number(fieldsOf(await contentAt(service.server(), "/node/upgrade")).formats) >= 3);
  const server = service.server();
  const [[key, oldTxId] = ["", ""]] = Object.entries(report.records.confirmed);
  const txId = await commit(server, "PUT", `/records/${key}`, { value: "today" });
  await expectWhole(server, report.records);

  const client = clientOf(server);
  const trust = { crypto: webCrypto(crypto.subtle), serviceCertificate: server.serviceCertificate ?? "" };
  const prove = async (query: Record<string, string>) => {
    const proof = await client.call("GET /records/:key/history", {
      params: { key },
      query: { proof: "true", ...query },
    });
    return verifyProof(JSON.stringify(proof), trust);
  };
  expect(Buffer.from((await prove({})).change?.value ?? []).toString()).toBe('"today"');
  const { change, older, basis } = await prove({ at: oldTxId });
  expect([change, `${older?.view}.${older?.seqno}`, basis]).toEqual([undefined, oldTxId, "ledger"]);
  expect(await contentAt(server, `/records/${key}/history`)).toMatchObject([{ txId: oldTxId }, { txId }]);

  for (const node of service.nodes) expect(await node.stop()).toBe(0);
  const secrets = ["--secrets", join(dir, "records/secrets.json")];
  await HERE.run("ledger", "verify", service.nodes[0].dir, "--service-cert", service.certificateFile, ...secrets);
});
