import { once } from "node:events";
import { mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import type { AddressInfo } from "node:net";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createServiceIdentity, pemEncode } from "@sealane/crypto";
import { nativeSuite } from "@sealane/crypto/native";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { command as commandWith, ONE_LINE } from "./fake-io.js";

/** No command here may connect. One that does by mistake reaches this server, and no other. */
const trap = createServer((socket) => socket.destroy()).listen(0, "127.0.0.1");
await once(trap, "listening");
afterAll(() => void trap.close());
const TRAP = { SEALANE_URL: `https://127.0.0.1:${(trap.address() as AddressInfo).port}`, SEALANE_TIMEOUT: "100" };
const command = (args: readonly string[]) => commandWith(args, "", args[0] === "join" ? {} : TRAP);

let dir = "";
beforeAll(async () => {
  dir = await mkdtemp(join(tmpdir(), "sealane-usage-"));
  await writeFile(join(dir, "text.pem"), "not a certificate\n");
  await writeFile(join(dir, "app.mjs"), 'import "a-package-that-nobody-has";\n');
  const times = { notBefore: new Date(), notAfter: new Date(Date.now() + 86_400_000) };
  const { certificate } = createServiceIdentity(nativeSuite, { name: "service", ...times });
  await writeFile(join(dir, "service.pem"), pemEncode("CERTIFICATE", certificate));
});
afterAll(() => rm(dir, { recursive: true }));

const NODE = "0a".repeat(32);
/** The help does not list these. */
const DEPRECATED = ["ledger figures", "channel"];
const COMMANDS = [
  "init",
  "dev",
  "sim",
  "events",
  "found",
  "start",
  "join",
  "recover",
  "boot",
  "backup",
  "restore",
  "trust",
  "remove",
  "transfer",
  "rotate-secret",
  "rotate-service-key",
  "member list",
  "member check",
  "member pass",
  "member add",
  "member replace",
  "member remove",
  "member name",
  "member threshold",
  "ballot list",
  "ballot show",
  "ballot sign",
  "ballot withdraw",
  "user add",
  "user remove",
  "user list",
  "status",
  "console",
  "put",
  "get",
  "list",
  "delete",
  "call",
  "append",
  "history key",
  "history entry",
  "history entries",
  "ledger verify",
  "ledger show",
  "ledger archive",
  "ledger repair",
  "ledger recover-secrets",
  "verify",
  "proof get",
  "proof state",
  "proof export",
  "proof file",
  "receipt get",
  "checkpoint publish",
  "checkpoint prove",
  "witness",
  "quote verify",
  "attestation show",
  "attestation allow",
  "attestation disallow",
  "attestation give-share",
  "follow",
  ...["attach", "run", "status", "check", "acknowledge", "history"].map((name) => `audit ${name}`),
  ...["export", "erase", "expire", "hold", "detach"].map((name) => `audit ${name}`),
  "config check",
  "config example",
];

test.each(COMMANDS)("sealane %s --help has an example, and a wrong flag is an error", async (name) => {
  const help = await command([...name.split(" "), "--help"]);
  expect(help).toMatchObject({ code: 0, err: "" });
  expect(help.out.join("\n")).toContain(`Usage: sealane ${name} `);
  expect(help.out.join("\n")).toContain(`Example:\n  $ sealane ${name} `);
  const wrong = await command([...name.split(" "), "--bogus"]);
  expect(wrong).toMatchObject({ code: 2, out: [], err: expect.stringMatching(ONE_LINE) });
});

test("the help of `user add` says when the command makes an API key", async () => {
  const { out } = await command(["user", "add", "--help"]);
  expect(out.join(" ").replace(/\s+/g, " ")).toContain("a missing file is created with a new key");
});

test("sealane --help lists all commands", async () => {
  const { out } = await command(["--help"]);
  for (const name of COMMANDS) expect(out.join("\n")).toContain(`\n  ${name.split(" ")[0]} `);
});

/** Whoever follows a guide, or an alert at night, must not find out that it is out of date. */
test.each(["docs", "deploy"])("%s/ names only commands and flags that exist", async (folder) => {
  const root = new URL(`../../../${folder}/`, import.meta.url);
  const names = await readdir(root, { recursive: true });
  const guides = names.filter((name) => /^(?!.*node_modules).*\.(md|ya?ml)$/.test(name));
  const texts = await Promise.all(guides.map((name) => readFile(new URL(name, root), "utf8")));
  const lines = texts.join("\n").replace(/\\\n[> ]*/g, ""); // a backslash continues a line
  const uses = Array.from(lines.matchAll(/(?<!create |["'])\bsealane ([a-z][^`|;&\n]*)/g), ([, use = ""]) => use);
  expect(uses.length).toBeGreaterThan(10);
  for (const use of uses) {
    const [group, name] = use.split(" ");
    const known = [...COMMANDS, ...DEPRECATED].find((one) => one === group || one === `${group} ${name}`);
    expect(known, `sealane ${use}`).toBeDefined();
    const { out } = await command([...(known ?? "").split(" "), "--help"]);
    for (const flag of use.match(/(?<= )--[a-z-]+/g) ?? []) expect(out.join("\n"), `sealane ${use}`).toContain(flag);
  }
});

test.each([
  [["start", "--data-dir", "d", "--member-cert", "a", "--member-encryption-key", "b", "--member-encryption-key", "c"]],
  [["start", "--data-dir", "d", "--web", "127.0.0.1:0", "--web-cert", "a", "--web-key", "b"]],
  [["ledger", "recover-secrets", "d", "--out", "o"]],
  [["sim", "simulation.js", "--seeds", "9..1"]],
  [["member", "remove", "3f"]],
  [["ballot", "sign", "xyz"]],
  [["ballot", "sign", "3f2a", "--signed-at", "noon"]],
  [["history", "key", "a\nb"]],
  [["history", "key", "k", "--from", "0"]],
  [["history", "key", "k", "--from", "3", "--to", "2"]],
  [["history", "entries", "--to", "99999999999999999999"]],
  [["history", "entries", "--limit", "0"]],
  [["history", "entry", "2"]],
  [["history", "key"]],
  [["get", "k", "--endpoint", "/k/history", "--at", "2.3"]],
  [["get", "--endpoint", "/k/history"]],
  [["get", "k", "--at", "2025-12-31T17:00"]],
  [["get", "k", "--at", "2.3", "--serializable"]],
  [["proof", "get", "--endpoint", "https://127.0.0.1/k/history"]],
  [["proof", "get", "k", "--force"]],
  [["proof", "export", "--from", "2025-02-01", "--to", "2025-01-31", "--out", "o"]],
  [["verify", "p", "--checkpoints", "log"]],
  [["verify", "p", "--max-age", "1h"]],
])("%j is wrong usage", async (words) => {
  const service = ["history", "member", "ballot", "get", "verify"].includes(words[0] ?? "")
    ? ["--service-cert", join(dir, "service.pem")]
    : [];
  const ended = await command([...words, ...service]);
  expect(ended).toMatchObject({ code: 2, out: [], err: expect.stringMatching(ONE_LINE) });
});

test.each<[string, () => string[], string]>([
  ["a missing certificate", () => ["status", "--service-cert", join(dir, "none.pem")], "there is no such file"],
  ["a directory instead of a certificate", () => ["status", "--service-cert", dir], "it is a directory"],
  [
    "text instead of a certificate",
    () => ["get", "k", "--service-cert", join(dir, "text.pem")],
    "is not the service certificate",
  ],
  [
    "text instead of a member's key",
    () => ["trust", NODE, "--member-key", join(dir, "text.pem"), "--service-cert", join(dir, "service.pem")],
    "private key",
  ],
  [
    "text instead of a member's certificate",
    () => ["start", "--data-dir", join(dir, "d"), "--member-cert", join(dir, "text.pem")],
    "member",
  ],
  [
    "a missing input file",
    () => ["append", join(dir, "none"), "--service-cert", join(dir, "text.pem")],
    "no such file",
  ],
  [
    "a directory instead of an input file",
    () => ["append", dir, "--service-cert", join(dir, "text.pem")],
    "is a directory",
  ],
  ["a missing application", () => ["dev", join(dir, "none.js")], "there is no file"],
  ["an application without its packages", () => ["dev", join(dir, "app.mjs")], "Install the packages that it imports"],
  ["a missing ledger", () => ["ledger", "verify", join(dir, "none")], "is not a directory"],
  ["a directory without a ledger", () => ["ledger", "show", dir], "does not hold a ledger"],
  [
    "a receipt from a node without a certificate",
    () => ["receipt", "get", "https://127.0.0.1:1", "2.1"],
    "--service-cert is missing",
  ],
  ["a missing receipt", () => ["verify", join(dir, "none"), "--service-cert", join(dir, "service.pem")], "none"],
  [
    "text instead of a receipt",
    () => ["verify", join(dir, "text.pem"), "--service-cert", join(dir, "service.pem")],
    "malformed",
  ],
  [
    "a data directory below a file",
    () => ["start", "--data-dir", join(dir, "text.pem", "d"), "--node", "127.0.0.1:0", "--api", "127.0.0.1:0"],
    "text.pem",
  ],
])("%s is an error in one line", async (_what, args, part) => {
  const ended = await command(args());
  expect(ended).toMatchObject({ code: 1, out: [], err: expect.stringMatching(ONE_LINE) });
  expect(ended.err).toContain(part);
});

test.each(["--node", "--api"])("a port in use is an error that says what to do, once: %s", async (flag) => {
  const server = createServer();
  await new Promise<void>((resolve) => {
    server.listen(0, "127.0.0.1", resolve);
  });
  const address = server.address();
  const port = typeof address === "object" && address !== null ? address.port : 0;
  const other = flag === "--node" ? "--api" : "--node";
  const args = ["start", "--data-dir", join(dir, `taken${flag}`), flag, `127.0.0.1:${port}`, other, "127.0.0.1:0"];
  const ended = await command(args);
  server.close();
  expect(ended).toMatchObject({ code: 1, out: [], err: expect.stringMatching(ONE_LINE) });
  expect(ended.err).toContain(String(port));
  expect(ended.err.match(/choose/gi)).toHaveLength(1);
});

test("a flag may come from the environment", async () => {
  vi.stubEnv("SEALANE_SERVICE_CERT", join(dir, "none.pem"));
  expect((await command(["status"])).err).toContain("none.pem");
  vi.unstubAllEnvs();
});
