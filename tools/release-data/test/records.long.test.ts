/** Today's command continues the service that each release left when its nodes were killed. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { fieldsOf } from "@sealane/wire";
import { expect, test } from "vitest";
import { commit, contentAt } from "../src/ask.js";
import { FIRST_RELEASE, hasEmbedded, untilActive } from "../src/programs.js";
import { clientOf, dataOf, expectWhole, LISTEN, RELEASES, serviceIn, TODAY } from "./support.js";
import { HERE } from "./today.js";

test.each(RELEASES)(
  "the ledgers, the archive and the secrets of %s read as that release read them",
  async (release) => {
    const { dir, report } = await dataOf(release);
    for (const { args, lines } of report.records.printed) {
      const here = args.map((arg) => (arg.startsWith("records/") ? join(dir, arg) : arg));
      // Before 0.4.0, a node did not note its archive. So its owner must say where its ledger
      // starts.
      if (!hasEmbedded(release) && args[1] === "verify" && args[2] === "records/node2") {
        await expect(HERE.run(...here)).rejects.toThrow(`--starts-at ${lines[0].firstSeqno}`);
        here.push("--starts-at", `${lines[0].firstSeqno}`);
      }
      expect(await HERE.json(...here), args.join(" ")).toEqual(lines);
    }
    const first = join(dir, "records/node0");
    const out = join(dir, "today.json");
    const share = ["--encryption-key", join(first, "member0.encryption.private.pem")];
    await HERE.run("ledger", "recover-secrets", first, ...share, "--out", out);
    const read = async (file: string): Promise<unknown> => JSON.parse(await readFile(file, "utf8"));
    // A failure must not print the secrets.
    expect(isDeepStrictEqual(await read(out), await read(join(dir, "records/secrets.json")))).toBe(true);
    await HERE.run("ledger", "verify", join(dir, "notes"), "--service-cert", join(dir, "notes/service.pem"));
  },
);

test.each(RELEASES)("three nodes of %s that were killed under load open whole", async (release) => {
  const { dir, report } = await dataOf(release);
  const { contents, confirmed } = report.records;
  const service = serviceIn(join(dir, "records"));
  await service.resume(TODAY, service.nodes, "--public");
  await expectWhole(service.server(), report.records);

  const txId = await commit(service.server(), "PUT", "/records/new", { value: "today" });
  for (const node of service.nodes) {
    const client = clientOf(service.server(node));
    await client.waitForCommit(txId);
    const own = (key: string) => client.get(key, { consistency: "serializable" });
    for (const [key, txId] of Object.entries(confirmed)) expect(await own(key)).toEqual({ key, value: key, txId });
    for (const [path, content] of Object.entries(contents)) {
      if (!path.includes("?")) expect(await own(String(fieldsOf(content).key))).toEqual(content);
    }
  }
  if (release === FIRST_RELEASE) {
    const client = clientOf(service.server());
    expect(await HERE.run("get", ".", ...service.asking)).toBe('"one dot"\n');
    expect(await HERE.json("history", "key", "..", ...service.asking)).toMatchObject([{ value: "two dots" }]);
    expect((await client.list({ prefix: "." }).next()).value).toMatchObject({ key: "." });
    expect(await client.remove("..")).toBe(true);
    expect(await contentAt(service.server(), "/records/%2E%2E")).toEqual({ error: "not-found" });
  }
  expect(await service.nodes[0].stop()).toBe(0);
  // The last primary would wait for an election timeout, in case another node takes over.
  await service.kill();
  for (const node of service.nodes) {
    await HERE.run("ledger", "verify", node.dir, "--service-cert", service.certificateFile);
  }
});

test.each(RELEASES)("the backup of %s restores whole, with the key of its member", async (release) => {
  const { dir, report } = await dataOf(release);
  const at = (path: string): string => join(dir, "records", path);
  // The first release had no command for backups, so its users have copies of a node's directory.
  const place = at(release === FIRST_RELEASE ? "node1" : "backup");
  const service = serviceIn(join(dir, "restored"));
  const keys = ["--key", at("node0/member0.encryption.private.pem"), "--service-cert", at("node0/service.pem")];
  const dryRun = HERE.run("restore", place, ...keys, "--dry-run", "--api", "127.0.0.1:0");
  await expect(dryRun).rejects.toThrow("give --public once");
  await service.nodes[0].start(TODAY, "restore", place, ...keys, ...LISTEN, "--public");
  await untilActive(service.server());
  await expectWhole(service.server(), report.records);
  await commit(service.server(), "PUT", "/records/new", { value: "today" });
});
