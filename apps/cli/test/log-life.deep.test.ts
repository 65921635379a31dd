/**
 * Takes a served log through the tasks of its owner, in an order that a seed decides. After each
 * task, it must have every event, its first time stamp, a current backup and a closed gate.
 */
import { readdir, readFile, rename, rm } from "node:fs/promises";
import { connect, open } from "@sealane/embedded";
import { SeededRandom } from "@sealane/sim";
import { verify } from "@sealane/verify";
import { timestampAuthority } from "@sealane/verify/timestamps";
import { formatSetting, parseSetting } from "@sealane/wire/internal";
import { expect, test } from "vitest";
import { startAuthority } from "../../../packages/embedded/test/authority.js";
import { all, seeds, warnings } from "../../../packages/embedded/test/support.js";
import { idOf } from "../src/inputs.js";
import { listening, PATIENTLY, runNode } from "./served-log.js";
import { newDirectory, ok } from "./service.js";

const OFTEN = ["--snapshot-every", "20"];

test.each(seeds(3))("the life of a log, with the seed %i", { timeout: 1_800_000 }, async (seed) => {
  const random = new SeededRandom(seed);
  const at = await newDirectory();
  const authority = await startAuthority(at("authority"));
  const timestamps = { authority: timestampAuthority(authority.root) };
  warnings();
  const folder = await open(at("node0"), { checkpoints: { timestamp: authority.url }, backup: at("backup") });
  const values = ["first day"];
  await folder.append(values[0], { as: "ada" });
  const [firstToken] = /"token":".+?"/.exec(await new Response(await folder.report()).text());
  await folder.close();

  let paths = 0;
  let nodes = [await runNode(at("node0"), ["start", "--app", "sealane/log", ...listening(), ...OFTEN])];
  await rename(at("node0/recovery-key.pem"), at("recovery-key.pem"));
  let { key, fingerprint } = parseSetting(await readFile(at("node0/setting.txt"), "utf8"));
  const revoked = ["0".repeat(64)];
  const settingOf = (own?: string) =>
    formatSetting({ key: own, fingerprint, addresses: nodes.map(({ apiUrl }) => new URL(apiUrl).host) });
  const vote = (...args) =>
    ok(...args, "--url", settingOf(), "--member-key", at("recovery-key.pem"), "--timeout", "2m");
  const fingerprintOf = async ({ dataDir }) => idOf(await readFile(`${dataDir}/service.pem`, "utf8"));
  async function using(own, work) {
    const ledger = connect(settingOf(own), { timeoutMs: 120_000 });
    return work(ledger).finally(() => ledger.close());
  }
  const primary = () =>
    using(key, async (ledger) => {
      await ledger.get("0000000001");
      const { primary: id } = await ledger.network();
      return nodes.find(({ nodeId }) => nodeId === id) ?? nodes[0];
    });
  async function fillUp(): Promise<void> {
    while (nodes.length < 3) {
      const node = await runNode(at(`node${++paths}`), ["join", "--url", settingOf(), ...listening(), ...OFTEN]);
      await vote("trust", node.nodeId);
      nodes.push(node);
      await expect
        .poll(() => ok("status", "--url", settingOf(key)).then(String, String), PATIENTLY)
        .toContain(`whole on ${nodes.length} of ${nodes.length}`);
    }
  }
  const startAgain = async (node) => {
    nodes[nodes.indexOf(node)] = await runNode(node.dataDir, ["start", ...OFTEN]);
  };
  const killAll = () => Promise.all(nodes.map(({ stop }) => stop("SIGKILL")));
  async function continueWith(dataDir: string, args: string[]): Promise<void> {
    nodes = [await runNode(dataDir, [...args, ...OFTEN])];
    fingerprint = await fingerprintOf(nodes[0]);
    await fillUp();
  }

  const tasks = {
    async failover() {
      const node = await primary();
      await node.stop("SIGKILL");
      await check("without the primary");
      await startAgain(node);
    },
    async "power cut"() {
      await killAll();
      await Promise.all([...nodes].map(startAgain));
    },
    async "new nodes"() {
      for (const node of [...nodes]) {
        await node.stop("SIGTERM");
        nodes = nodes.filter((each) => each !== node);
        await vote("remove", node.nodeId);
        await fillUp();
      }
    },
    async "lost logs"() {
      await killAll();
      for (const { dataDir } of nodes)
        for (const name of ["log", "publisher", "backing-up"])
          await rm(`${dataDir}/${name}`, { recursive: true, force: true });
      await Promise.all([...nodes].map(startAgain));
    },
    async "new user"() {
      const name = `user${++paths}`;
      await vote("user", "add", name, "--api-key", at(name));
      await vote("user", "remove", "app");
      revoked.push(key);
      ({ key } = parseSetting(await readFile(at(name), "utf8")));
    },
    "new secret": () => vote("rotate-secret"),
    async "new key"() {
      await vote("rotate-service-key");
      for (const node of nodes) await expect.poll(() => fingerprintOf(node), PATIENTLY).not.toBe(fingerprint);
      fingerprint = await fingerprintOf(nodes[0]);
    },
    /** Each node then reads the first events from its archive. */
    async archive() {
      for (const { dataDir } of nodes) {
        const place = at(`archive${++paths}`);
        const archived = async (): Promise<string[]> => {
          values.push(`before ${place}`);
          await using(key, (ledger) => ledger.append(values.at(-1), { as: "ada" }));
          await ok("ledger", "archive", dataDir, place);
          return readdir(place);
        };
        // A node moves only what its oldest snapshot covers, and a young one has none.
        await expect.poll(() => archived().catch(() => []), PATIENTLY).not.toEqual([]);
      }
    },
    async recovery() {
      const { dataDir } = await primary();
      await killAll();
      await continueWith(dataDir, ["recover", "--majority-is-lost"]);
    },
    async restore() {
      await killAll();
      const dataDir = at(`node${++paths}`);
      await ok("restore", at("backup"), "--key", at("recovery-key.pem"), "--data-dir", dataDir);
      await continueWith(dataDir, ["start", "--app", "sealane/log", ...listening()]);
    },
  };

  async function check(step: string): Promise<void> {
    await using(key, async (ledger) => {
      for (let count = 0; count < 12; count++) {
        values.push(`${step} ${count}`);
        await ledger.append(values.at(-1), { as: "ada" });
      }
      const events = await all(ledger.events({ caller: "ada", onRestore() {} }));
      expect(
        events.map(({ value }) => value),
        step,
      ).toEqual(values);
      const file = await new Response(await ledger.report()).text();
      const { title, error } = await verify(file, { serviceCertificate: ledger.serviceCertificate, timestamps });
      expect([title, error, file.includes(firstToken)], step).toEqual([
        expect.stringMatching(new RegExp(`events 1 to ${values.length}, without a gap.*with time stamps`)),
        undefined,
        true,
      ]);
      await expect.poll(() => ledger.backupStatus(), PATIENTLY).toMatchObject({ isCurrent: true, error: undefined });
    });
    for (const other of revoked)
      await expect(
        using(other, (ledger) => all(ledger.events())),
        step,
      ).rejects.toMatchObject({ code: "unauthenticated" });
  }

  await fillUp();
  const order = Object.keys(tasks);
  random.shuffle(order);
  for (const [index, name] of order.entries()) {
    const steps = order.slice(0, index + 1).join(", ");
    await tasks[name]().catch((cause) => Promise.reject(new Error(`after ${steps}`, { cause })));
    await check(steps);
  }
});
