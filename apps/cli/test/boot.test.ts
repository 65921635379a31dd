/** What the host of a node under SEV-SNP may choose, and what it may not. */
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { CHOOSERS } from "../src/boot/choosers.js";
import { createProgram, run } from "../src/cli.js";
import { FakeIo, ONE_LINE } from "./fake-io.js";
import { ANY_PORTS, FOUNDING, hostAsks } from "./host.js";
import { amd, commandOnMadeUpAmd as command } from "./made-up-amd.js";

const dir = mkdtempSync(join(tmpdir(), "sealane-boot-"));
afterAll(() => rmSync(dir, { recursive: true }));
const at = (...names: string[]) => join(dir, ...names);
const DATA = at("data");
const SNP = ["--attestation", "snp", "--data-dir", DATA];
mkdirSync(DATA);
writeFileSync(at("image.pem"), FOUNDING["member-cert"].join(""));
writeFileSync(at("data", "app.mjs"), 'throw new Error("the code of the host has run");');
writeFileSync(at("data", "node.yaml"), `attestation: snp\ndata-dir: ${DATA}\n`);
writeFileSync(at("data", "lying.yaml"), `data-dir: ${at("elsewhere")}\nunknown: 1\n`);
writeFileSync(at("image.yaml"), `attestation: snp\ndata-dir: ${DATA}\napp: ${at("data", "app.mjs")}\n`);
symlinkSync(at("data", "app.mjs"), at("linked.mjs"));
const LINK = at("data", "link.pem");
symlinkSync(at("image.pem"), LINK);

async function boot(args: string[]) {
  const io = Object.assign(new FakeIo(), { attestation: { verifyQuote: amd.verifyQuote, files: amd.machine().files } });
  let code: number | undefined;
  const ended = run(args, io).then((result) => {
    code = result;
  });
  await expect.poll(() => code !== undefined || io.out.length > 0).toBe(true);
  expect(code, io.err.join("\n")).toBeUndefined();
  const stop = () => {
    io.signal("SIGTERM");
    return ended;
  };
  return { ...JSON.parse(io.out[0] ?? ""), stop };
}

test("somebody has decided who may choose each flag, and boot has none of the host's", () => {
  const { commands } = createProgram([], new FakeIo());
  const flagsOf = (command) => command.options.map((option) => option.name());
  const running = commands.filter((each) => flagsOf(each).includes("attestation"));
  expect(running.map((each) => each.name()).sort()).toEqual(["boot", "join", "recover", "restore", "start"]);
  expect(new Set(running.flatMap(flagsOf))).toEqual(new Set(Object.keys(CHOOSERS)));
  const choosers = flagsOf(running.find((each) => each.name() === "boot")).map((name) => CHOOSERS[name]);
  expect(new Set(choosers)).toEqual(new Set(["image", "image-file"]));
});

test.each(Object.keys(CHOOSERS).filter((name) => CHOOSERS[name] !== "host"))(
  "host.json cannot set %s",
  async (name) => {
    const { code, err } = await command(hostAsks(DATA, { ...FOUNDING, [name]: "a" }));
    expect([code, err]).toEqual([2, expect.stringContaining(`may not choose "${name}"`)]);
  },
);

test.each<[unknown, string]>([
  ["{", "not valid JSON"],
  [[], "must hold an object"],
  ['{"version":1,"way":"recover","__proto__":{}}', 'may not choose "__proto__"'],
  [{ ...FOUNDING, version: 2 }, "version: Expected 1"],
  [{ ...FOUNDING, way: "dev" }, "way: Expected"],
  [{ ...FOUNDING, url: "https://127.0.0.1:1" }, 'may not choose "url" for the way "start"'],
  [{ ...FOUNDING, api: 8001 }, "api: Expected a text"],
  [{ ...FOUNDING, "recovery-threshold": "1" }, "Expected a whole number"],
  [{ ...FOUNDING, "member-cert": [at("image.pem")] }, "member-cert 1 in host.json"],
  [{ ...FOUNDING, endorsements: "a" }, "is not a certificate of AMD"],
  [{ ...ANY_PORTS, way: "recover" }, 'needs the field "majority-is-lost"'],
])("a wrong host.json is refused, case %#", async (settings, reason) => {
  const { code, err } = await command(hostAsks(DATA, settings));
  expect(code).not.toBe(0);
  expect(err).toMatch(ONE_LINE);
  expect(err).toContain(reason);
});

// Attested nodes run only on Linux, and Windows treats links in another way.
test
  .skipIf(process.platform === "win32")
  .each<[string[], Record<string, string>?]>([
    [["start", ...SNP, "--app", at("data", "app.mjs")]],
    [["start", ...SNP, "--app", at("linked.mjs")]],
    [["recover", "--majority-is-lost", ...SNP], { SEALANE_APP: at("data", "app.mjs") }],
    [["start", "--config", at("image.yaml")]],
    [["start", "--config", at("data", "node.yaml")]],
    [["start", ...SNP], { SEALANE_CONFIG: at("data", "lying.yaml") }],
    [["boot", ...SNP, "--config", at("data", "lying.yaml")]],
    [["config", "check", at("image.yaml")]],
  ])("code and settings of the host are refused, case %#", async (args, env) => {
  const { code, err } = await command(args, env);
  expect([code, err]).toEqual([2, expect.stringContaining("leads into the data directory")]);
});

test("a restore takes no file of secrets", async () => {
  const { code, err } = await command(["restore", dir, ...SNP, "--service-cert", LINK, "--secrets", LINK]);
  expect([code, err]).toEqual([2, expect.stringContaining("--secrets cannot be used")]);
});

test.skipIf(process.platform === "win32").each([
  ["start", "--member-cert", LINK],
  ["start", "--member-cert", at("image.pem"), "--member-encryption-key", LINK],
  ["start", "--endorsements", LINK],
  ["start", "--web", "127.0.0.1:0", "--web-origin", "https://a", "--web-cert", LINK, "--web-key", LINK],
  ["join", "--url", "https://127.0.0.1:1", "--service-cert", LINK],
  ["restore", dir, "--service-cert", LINK],
])("a link of the host is not followed, case %#", async (...args) => {
  expect((await command([...args, ...SNP])).err).toContain("is a symbolic link");
});

test.skipIf(process.platform === "win32")("host.json is no link", async () => {
  const args = hostAsks(at("linking"), {});
  rmSync(at("linking", "host.json"));
  symlinkSync(at("image.pem"), at("linking", "host.json"));
  expect((await command(args)).err).toContain("is a symbolic link");
});

test.skipIf(process.platform === "win32")("one command founds, joins, recovers and restores", async () => {
  const first = await boot([...hostAsks(at("first"), FOUNDING), "--monitor", "127.0.0.1:0"]);
  const service = { ...ANY_PORTS, "service-cert": readFileSync(first.serviceCertificate, "utf8") };
  const second = await boot(hostAsks(at("second"), { ...service, way: "join", url: first.apiUrl }));
  expect([first.phase, second.phase]).toEqual(["active", "pending"]);

  const metrics = async () => (await fetch(`${first.monitorUrl}/metrics`)).text();
  writeFileSync(at("number"), "4711");
  symlinkSync(at("number"), at("first", "backed-up"));
  expect(await metrics()).not.toContain("sealane_backup_");
  rmSync(at("first", "backed-up"));
  writeFileSync(at("first", "backed-up"), "3");
  expect(await metrics()).toContain("sealane_backup_seqno 3");
  await second.stop();
  await first.stop();

  const restoring = hostAsks(at("third"), { ...service, way: "restore" });
  symlinkSync(at("first"), at("third", "backup"));
  expect((await command(restoring)).err).toContain("is a symbolic link");
  rmSync(at("third", "backup"));
  cpSync(at("first", "ledger"), at("third", "backup", "ledger"), { recursive: true });
  for (const args of [restoring, hostAsks(at("first"), { ...ANY_PORTS, way: "recover", "majority-is-lost": true })]) {
    const node = await boot(args);
    expect(node.phase).toBe("pending"); // It waits for shares.
    await node.stop();
  }
});
