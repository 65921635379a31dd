/** The command as a process, with files as people have them, a terminal, and a small heap. */

import { execSync, spawn } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect } from "@sealane/client";
import { startNode } from "@sealane/node";
import { need } from "@sealane/test-support/programs";
import { SHARED } from "@sealane/test-support/shared";
import { shellWord } from "@sealane/wire";
import { beforeAll, describe, expect, test } from "vitest";
import { type Finished, finished, launch, MAIN, type StartedNode, sealane, started } from "./command.js";
import { LISTEN } from "./listen.js";

need("openssl", "script", "softhsm2-util", "pkcs11-tool");

const PORTS = ["--node", "127.0.0.1:0", "--api", "127.0.0.1:0", "--json"];

let dir = "";
let node: StartedNode;
let env: Record<string, string> = {};
const file = (name: string): string => join(dir, name);
const text = (name: string): string => readFileSync(file(name), "utf8");
const sh = (command: string): string =>
  execSync(command, { cwd: dir, encoding: "utf8", stdio: "pipe", env: { ...process.env, ...env } });
const vote = (...flags: string[]): string[] => ["user", "add", "ada", ...flags];

/**
 * Runs a line of shell on a terminal, and types an answer at each prompt.
 * @param isDeafAtFirst - The program prints its prompt, and only then discards what was typed. No
 * output shows when it listens, so the answer is repeated until the program ends.
 */
function onTerminal(line: string, prompt: RegExp, answers: string[], isDeafAtFirst = false): Promise<Finished> {
  const script = `sealane() { ${shellWord(process.execPath)} ${shellWord(MAIN)} "$@"; }; ${line}`;
  const child = spawn("script", ["-qec", script, "/dev/null"], { cwd: dir, env: { PATH: process.env.PATH, ...env } });
  let seen = "";
  let again: NodeJS.Timeout | undefined;
  child.stdout.on("data", (chunk) => {
    seen += String(chunk);
    if (!prompt.test(seen)) return;
    seen = "";
    child.stdin.write(answers.length > 1 ? answers.shift() : answers[0]);
    if (isDeafAtFirst) again ??= setInterval(() => child.stdin.write(answers[0]), 1_000);
  });
  child.stdin.on("error", () => {}); // It may end just before an answer.
  return finished(child).finally(() => clearInterval(again));
}

describe("files from OpenSSL", () => {
  beforeAll(async () => {
    dir = await mkdtemp(join(tmpdir(), "sealane-files-"));
    sh(`set -e
      openssl req -x509 -newkey rsa:2048 -nodes -keyout rsa.key -subj /CN=root -out root.crt
      openssl rsa -in rsa.key -RSAPublicKey_out -out rsa.pub
      openssl rsa -in rsa.key -traditional -aes128 -passout pass:other -out rsa.locked
      openssl ecparam -name secp384r1 -genkey -out ada.key
      openssl req -x509 -key ada.key -subj /CN=ada -CA root.crt -CAkey rsa.key -out ada.crt
      openssl pkcs8 -topk8 -in ada.key -passout pass:sesame -out ada.locked
      cat root.crt ada.crt > chain.crt`);
    const member = ["--member-cert", file("chain.crt"), "--member-encryption-key", file("rsa.pub")];
    node = await started(
      launch(["start", "--public", "--data-dir", file("node0"), ...member, "--election-timeout", "5s", ...PORTS]),
    );
    sh("openssl x509 -in node0/service.pem -text > service.txt; echo >> service.txt");
    env = { SEALANE_URL: node.apiUrl, SEALANE_SERVICE_CERT: file("service.txt"), SOFTHSM2_CONF: file("softhsm2.conf") };
    return async () => {
      node.process.kill();
      await node.end;
      await rm(dir, { recursive: true });
    };
  });

  test("a member whose certificate is from an RSA authority votes with a key from ecparam", async () => {
    const { stdout } = await sealane(vote("--member-key", file("ada.key"), "--certificate", file("chain.crt")), {
      env,
    });
    expect(stdout).toMatch(/^accepted/);
    const digest = sh("openssl x509 -in ada.crt -outform DER | openssl sha256 -r").slice(0, 64);
    const listed = await sealane(
      ["user", "list", "--json", "--client-cert", file("chain.crt"), "--client-key", file("ada.locked")],
      {
        env: { ...env, SEALANE_PASSPHRASE: "sesame" },
      },
    );
    expect(listed.stdout, listed.stderr).toContain(digest);
  });

  test("a certificate that has expired is refused", async () => {
    const sign = "openssl req -new -key ada.key -subj /CN=old | openssl x509 -req -key ada.key -out old.crt";
    // Older versions of OpenSSL know only the second way, and newer ones refuse it.
    sh(`${sign} -not_before 20200101000000Z -not_after 20210101000000Z || ${sign} -days -1`);
    const { code, stderr } = await sealane(vote("--preview", "--certificate", file("old.crt")), { env });
    expect([code, stderr]).toEqual([1, expect.stringMatching(/old.crt" expired on \d{4}-/)]);
  });

  test("an encryption key of 3,072 bits is refused, also in a preview", async () => {
    sh("openssl genrsa 3072 | openssl pkey -pubout -out large.pub");
    const { code, stderr } = await sealane(
      ["member", "add", file("ada.crt"), "--encryption-key", file("large.pub"), "--preview"],
      { env },
    );
    expect([code, stderr]).toEqual([
      1,
      expect.stringContaining("RSA with 3,072 bits, but an encryption key must be RSA with 2,048"),
    ]);
  });

  test("a script gives passphrases in a variable or a file", async () => {
    const args = vote("--member-key", file("ada.locked"));
    expect((await sealane(args, { env })).stderr).toContain(
      "it is encrypted with a passphrase. Run the command on a terminal",
    );
    expect((await sealane(args, { env: { ...env, SEALANE_PASSPHRASE: "a" } })).stderr).toContain("passphrase is wrong");
    sh("printf 'sesame\\r\\nother\\r\\n' > passphrases");
    const withFile = { env: { ...env, SEALANE_PASSPHRASE_FILE: file("passphrases") } };
    expect((await sealane(args, withFile)).stdout).toMatch(/^accepted/);
    const recover = [
      "ledger",
      "recover-secrets",
      file("node0"),
      "--encryption-key",
      file("rsa.locked"),
      "--out",
      file("secrets"),
    ];
    expect((await sealane(recover, withFile)).stdout).toMatch(/^1 ledger secret written/);
  });

  test.each(["", "true |"])("a person types the passphrase unseen, after %j", async (pipe) => {
    const line = `${pipe} sealane user add bob --member-key ada.locked`;
    const { stdout } = await onTerminal(line, /Passphrase of "ada.locked": $/, ["mistake\r", "sesamx\x7fe\r"]);
    expect(stdout).toMatch(/That was wrong.*accepted in/s);
    expect(stdout).not.toMatch(/mistake|sesam/);
    expect((await onTerminal(line, /Passphrase/, ["\x03"])).code).toBe(130);
  });

  test.each(["basenc --base64url | tr -d =", "od -An -tx1 -v"])("a signature may come through %s", async (encode) => {
    const signWith = `openssl pkeyutl -sign -inkey ${file("ada.key")} | ${encode}`;
    expect((await sealane(vote("--member", file("ada.crt"), "--sign-with", signWith), { env })).stdout).toMatch(
      /^accepted/,
    );
  });

  test("the guide's command for a token asks for the PIN", async () => {
    sh(`set -e; mkdir tokens; echo "directories.tokendir = $PWD/tokens" > softhsm2.conf
      softhsm2-util --init-token --free --label ada --pin 246810 --so-pin 5678
      openssl pkey -in ada.key -out ada.p8
      softhsm2-util --import ada.p8 --token ada --label ada --id 01 --pin 246810`);
    const guide = readFileSync(new URL("../../../docs/reference/commands.md", import.meta.url), "utf8");
    const [printed] = /--sign-with 'pkcs11-tool[^']+'/.exec(guide) ?? [];
    const { stdout } = await onTerminal(
      `sealane user add cy --member ada.crt ${printed}`,
      /PIN: $/,
      ["246810\r"],
      true,
    );
    expect(stdout).toContain("accepted in");
  });

  test("receipt get takes an address in capitals, and explains other addresses", async () => {
    const [txId = ""] = (await sealane(["put", "a", "1"], { env })).stdout.split(" ");
    const get = (from: string) => sealane(["receipt", "get", from, txId], { env });
    expect(JSON.parse((await get(node.apiUrl.toUpperCase())).stdout)).toHaveProperty("proof");
    for (const scheme of ["http://", ""]) {
      expect((await get(node.apiUrl.replace("https://", scheme))).stderr).toContain("Expected the https address");
    }
  });

  test("the libraries take the same files", async () => {
    const serviceCertificate = `\uFEFF${text("service.txt").replaceAll("\n", "\r\n  ")}`;
    const clientCertificate = { certificate: text("chain.crt"), privateKey: text("ada.locked") };
    const options = { urls: [node.apiUrl], serviceCertificate };
    expect(() => connect({ ...options, clientCertificate })).toThrow(
      "`clientCertificate` is invalid: the key: it is encrypted",
    );
    const client = connect({ ...options, clientCertificate: { ...clientCertificate, passphrase: "sesame" } });
    const { txId } = await client.put("b", 2);
    expect((await client.receipt(txId)).facts.form).toBe("json");
    await expect(client.receipt(txId, { serviceCertificate: "a" })).rejects.toMatchObject({ code: "malformed" });
    client.close();
    const blind = connect({ ...options, serviceCertificate: text("ada.key") });
    await expect(blind.get("b")).rejects.toThrow("`serviceCertificate` is invalid: it holds EC PRIVATE KEY");
    blind.close();

    const joined = await startNode({
      dataDir: file("node1"),
      service: { type: "join", url: node.apiUrl, serviceCertificate },
    });
    await joined.stop();
    expect(text("node1/service.pem")).toBe(text("node0/service.pem"));
    for (const [count, reason] of [
      [2, "that of member 1"],
      [1_025, "at most 1024 members"],
    ] as const) {
      const service = { type: "new", members: Array<string>(count).fill(text("ada.crt")) } as const;
      await expect(startNode({ dataDir: file("never"), service })).rejects.toThrow(reason);
    }
    await expect(startNode({ dataDir: file("never"), service: { type: "new" }, electionTimeoutMs: 5 })).rejects.toThrow(
      RangeError,
    );
    expect(existsSync(file("never"))).toBe(false);
  });

  test.each([
    ["~/old", "./~/old"],
    ["01", "1"],
  ])("the setting %s is refused where 0.2.0 has made the directory %s", (typed, made) => {
    const check = `${shellWord(process.execPath)} ${shellWord(MAIN)} config check old.yaml 2>&1 || true`;
    expect(sh(`mkdir -p ${made}; echo 'data-dir: ${typed}' > old.yaml; ${check}`)).toContain(
      `data-dir is ambiguous, because "${made}" exists`,
    );
  });

  test("a node that continues refuses the options that it cannot follow, and follows the others", async () => {
    const run = async (...flags: string[]) => {
      const again = await started(
        launch(["start", "--public", "--data-dir", file("again"), "--json", ...flags], { SEALANE_LOG_JSON: "true" }),
      );
      again.process.kill();
      return again.end;
    };
    await run("--curve", "P-256", ...LISTEN);
    await expect(run("--curve", "P-384")).rejects.toThrow("keeps the curve P-256");
    await expect(run("--member-cert", file("ada.crt"))).rejects.toThrow("another --member-cert");
    const same = await run("--curve", "P-256", "--published-node", "127.0.0.1:1");
    expect(JSON.parse(same.stdout)).toMatchObject({ nodeAddress: "127.0.0.1:1" });
  });

  test.each([
    "config check HUGE",
    "verify HUGE",
    "verify ada.crt --claims HUGE",
    "status --service-cert HUGE",
    "user add ada --member ada.crt --signed-at 2026-01-01 --signature HUGE",
    "ledger verify node0 --secrets HUGE",
    "start --data-dir never --web 127.0.0.1:0 --web-origin https://a --web-cert ada.crt --web-key HUGE",
  ])("%s is refused with a heap of 256 MB", (args) => {
    sh("truncate -s 300M huge");
    const command = `${shellWord(process.execPath)} --max-old-space-size=256 ${shellWord(MAIN)} ${args}`;
    for (const [pipe, path] of [
      ["", "huge"],
      ["", "/dev/zero"],
      ["yes |", "/dev/stdin"],
    ] as const) {
      expect(sh(`${pipe} ${command.replace("HUGE", path)} 2>&1 || true`)).toMatch(/^sealane: .*it is too large.*\n$/);
    }
  });
});

const samples = join(SHARED, "inputs");

test.skipIf(!existsSync(samples)).each([
  ["receipt-bom.json", "service-blank-line.pem"],
  ["receipt-powershell.json", "service-text-before.pem"],
  ["receipt-wrapped.txt", "service-bom.pem"],
])("outside data: %s holds with %s", async (receipt, certificate) => {
  const { stdout } = await sealane([
    "receipt",
    "verify",
    join(samples, receipt),
    "--service-cert",
    join(samples, certificate),
  ]);
  expect(stdout).toMatch(/^receipt ok/);
});
