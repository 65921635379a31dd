/** CI systems hand out the content of a secret, so it often ends up where its path belongs. */
import { generateKeyPairSync } from "node:crypto";
import { mkdtemp, readdir, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { command, ONE_LINE } from "./fake-io.js";

const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-384" });
const pem = privateKey.export({ format: "pem", type: "pkcs8" }).toString();
const sec1 = privateKey.export({ format: "der", type: "sec1" }).toString("base64");
const FORMS = {
  PEM: pem,
  "PEM on one line": pem.replaceAll("\n", "\\n"),
  "PEM in base64": Buffer.from(pem).toString("base64"),
  "DER in base64": sec1,
  JWK: JSON.stringify(privateKey.export({ format: "jwk" })),
};
const SERVICE = ["--url", "https://127.0.0.1:1", "--service-cert", "/dev/null"];

test.each(Object.entries(FORMS))("a key as %s is never printed", async (_, key) => {
  const dir = await mkdtemp(join(tmpdir(), "sealane-keys-"));
  onTestFinished(() => rm(dir, { recursive: true }));
  const config = join(dir, "node.yaml");
  await writeFile(config, `web-key: ${JSON.stringify(key)}`);
  const runs: [string[], Record<string, string>?][] = [
    [["user", "add", "ada", ...SERVICE], { SEALANE_MEMBER_KEY: key }],
    [["user", "add", "ada", ...SERVICE, `--member-key=${key}`]],
    [["user", "add", "ada", ...SERVICE, "--preview", "--api-key", key]],
    [["get", "a", ...SERVICE, "--client-cert", "a", "--client-key", key]],
    [["get", "a", "--service-cert", "/dev/null", "--url", key]],
    [["start", "--data-dir", key]],
    [["start"], { SEALANE_CONFIG: key }],
    [["config", "check", config]],
    [["config", "check", key]],
    [["ledger", "verify", key]],
    [["ledger", "recover-secrets", dir, "--out", "a", "--encryption-key", key]],
    [["sim", key]],
    [[key]],
  ];
  for (const [args, env] of runs) {
    const { code, out, err } = await command(args, "", env);
    expect({ out, err, fails: code > 0 }).toEqual({ out: [], err: expect.stringMatching(ONE_LINE), fails: true });
    expect(err, args[0]).toMatch(
      /^sealane: [^"']* holds the content of a key or certificate, not a path\. [\w ,]+\.\n$/,
    );
  }
  expect(await readdir(dir)).toEqual(["node.yaml"]);
});

test("a key that the shell has cut into words is not printed", async () => {
  const { err } = await command(["user", "add", "ada", ...SERVICE, "--member-key", ...pem.trim().split(/\s/)]);
  expect(err).toMatch(/^sealane: an argument holds the content of a key/);
});

test("an API key does not become the name of a file", async () => {
  const key = "5f".repeat(32);
  const { err } = await command(["user", "add", "ada", ...SERVICE, "--preview", "--api-key", key]);
  expect(err).toContain("--api-key looks like a key");
  expect(err).not.toContain(key);
});
