/**
 * Makes the service `records` with the command of a release: three nodes on P-384, with odd keys
 * and values, a new ledger secret, a gathered entry, snapshots, an archive and a backup. At the end
 * all nodes are killed under load.
 */
import { readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { fieldsOf } from "@sealane/wire";
import { commit } from "./ask.js";
import { GATHERED } from "./make-embedded.js";
import { FIRST_RELEASE, hasEmbedded, type Programs, until, voting } from "./programs.js";
import { contentsOf, type RecordsReport, receiptOf } from "./report.js";
import { Service } from "./service.js";

/** The nodes find each other only at the addresses in their ledger. Nothing else uses these. */
const listen = (number: number) => [
  "--node",
  `127.24.0.1:${27_000 + number}`,
  "--api",
  `127.24.0.1:${28_000 + number}`,
];
const WRITERS = 8;
const WRITES_BEFORE_KILL = 60;

const ODD_RECORDS: readonly (readonly [key: string, value: unknown])[] = [
  ["...", null],
  [".hidden", false],
  ["~", ""],
  ["-", [0, -1.5, 1e300, 2 ** 53 - 1]],
  ["__proto__", { "": { constructor: [] } }],
  ["history", 'ä 🚢 \u0000 \ud800 " \\'],
  ["K".repeat(256), "long ".repeat(200)],
];
/** Only 0.1.0 takes these. */
const FIRST_RECORDS: typeof ODD_RECORDS = [
  ["%2E", "one dot"],
  ["%2E%2E", "two dots"],
  ["proto", JSON.parse('{"a": {"__proto__": 1}}')],
];

/** Writes the folder `records` in the current directory. */
export async function makeRecords({ name, command, library }: Programs): Promise<RecordsReport> {
  const service = new Service("records", "--snapshot-every", "30");
  const [first, second, third] = service.nodes;
  try {
    await service.found(command, listen);
    const server = service.server();
    const paths = new Set<string>();
    const txIds: string[] = [];
    const put = async (key: string, value: unknown): Promise<void> => {
      paths.add(`/records/${key}`);
      txIds.push(await commit(server, "PUT", `/records/${key}`, { value }));
    };
    for (const [key, value] of [...ODD_RECORDS, ...(name === FIRST_RELEASE ? FIRST_RECORDS : [])])
      await put(key, value);
    const gathered: string[] = [];
    if (hasEmbedded(name)) {
      const { apiUrl, serviceCertificate } = server;
      const client = library.client.connect({ urls: [apiUrl], serviceCertificate, gather: true });
      const writes = await Promise.all(GATHERED.map((key) => client.put(key, { of: key }))).finally(() =>
        client.close(),
      );
      gathered.push(...new Set(writes.map(({ txId }) => txId)));
      if (gathered.length === writes.length) throw new Error("no two writes share an entry");
      for (const key of GATHERED) paths.add(`/records/${key}`);
    }
    for (let count = 0; count < 40; count++) {
      if (count === 20) await command.run("rotate-secret", ...voting(first.dir, first));
      await put(`ship-${count % 15}`, { count });
    }
    // Later releases take at most 32,768 values. It comes last, so that few snapshots hold it.
    if (name === FIRST_RELEASE) await put("many", new Array(33_000).fill(0));
    const contents = await contentsOf(server, [...paths], txIds.at(-1) ?? "");
    const sample = [...txIds.filter((_, at) => at % 9 === 0), ...gathered];
    const receipts = await Promise.all(sample.map((txId) => receiptOf(server, txId)));
    await until(async () => (await readdir(join(third.dir, "snapshots"))).some((file) => file.endsWith(".committed")));
    await command.run("ledger", "archive", third.dir, "records/archive");

    const confirmed: Record<string, string> = {};
    const writers = Array.from({ length: WRITERS }, async (_, writer) => {
      for (let count = 0; ; count++) {
        const key = `load-${writer}-${count}`;
        confirmed[key] = await commit(server, "PUT", `/records/${key}`, { value: key });
      }
    });
    const ended = Promise.allSettled(writers);
    await until(() => Object.keys(confirmed).length >= WRITES_BEFORE_KILL);
    await service.kill();
    await ended;
    // This file names the machine on which the node ran.
    for (const { dir } of service.nodes) await rm(join(dir, "occupant"), { force: true });

    const secrets = ["--secrets", "records/secrets.json"];
    const share = ["--encryption-key", join(first.dir, "member0.encryption.private.pem")];
    await command.run("ledger", "recover-secrets", first.dir, ...share, "--out", "records/secrets.json");
    const ledgers = [first.dir, second.dir, third.dir];
    if (name !== FIRST_RELEASE) {
      // From 0.5.0 on, the command fails if it leaves out the last writes of the killed node.
      await command.run("backup", "records/backup", "--data-dir", first.dir).catch((error: unknown) => {
        if (!String(fieldsOf(error).stdout).startsWith("incomplete: the backup goes to")) throw error;
      });
      ledgers.push("records/backup");
    }
    const commands = [
      ...ledgers.map((dir) => ["ledger", "verify", dir, ...secrets, "--service-cert", service.certificateFile]),
      ["ledger", "show", first.dir, ...secrets],
      ["ledger", "show", "records/archive", ...secrets],
    ];
    const printed = await Promise.all(commands.map(async (args) => ({ args, lines: await command.json(...args) })));
    return { contents, headers: {}, receipts, confirmed, printed };
  } finally {
    await service.kill();
  }
}
