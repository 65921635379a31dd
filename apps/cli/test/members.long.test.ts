/** A consortium that changes, with keys in files, behind a command, in a token, and offline. */

import { execFileSync } from "node:child_process";
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pemEncode } from "@sealane/crypto";
import { nativeKeyWrapping, nativeSuite as suite } from "@sealane/crypto/native";
import { need } from "@sealane/test-support/programs";
import { fromHex } from "@sealane/wire";
import { afterAll, beforeAll, expect, test } from "vitest";
import { run } from "../src/cli.js";
import { command, type Ended, FakeIo, ONE_LINE } from "./fake-io.js";

let dir = "";
/** The flags of the service. */
let at: readonly string[] = [];
let stop = async (): Promise<void> => {};
const file = (name: string): string => join(dir, name);

/** Writes the keys of a member: NAME.pem, NAME.pub.pem and NAME.enc.pem. */
async function makeMember(name: string): Promise<void> {
  const { privateKey, publicKey } = suite.generateKeyPair("P-384");
  await writeFile(file(`${name}.pem`), pemEncode("PRIVATE KEY", suite.exportPrivateKey(privateKey)));
  await writeFile(file(`${name}.pub.pem`), pemEncode("PUBLIC KEY", publicKey.spki));
  await writeFile(file(`${name}.enc.pem`), nativeKeyWrapping.generateKeyPair().publicKey);
}

beforeAll(async () => {
  dir = await mkdtemp(join(tmpdir(), "sealane-members-"));
  for (const name of ["alice", "bob"]) await makeMember(name);
  const io = new FakeIo();
  const founders = ["alice", "bob"].flatMap((name) => [
    ...["--member-cert", file(`${name}.pub.pem`)],
    ...["--member-encryption-key", file(`${name}.enc.pem`)],
  ]);
  const ports = ["--node", "127.0.0.1:0", "--api", "127.0.0.1:0", "--json"];
  const ended = run(["start", "--public", "--data-dir", file("node0"), ...founders, ...ports], io);
  await io.spoken;
  expect(io.err).toEqual([]);
  at = ["--url", JSON.parse(io.out[0] ?? "").apiUrl, "--service-cert", file("node0/service.pem")];
  at = [...at, "--timeout", "300000"];
  stop = async () => {
    io.signal("SIGTERM");
    await ended;
  };
});
afterAll(async () => {
  await stop();
  await rm(dir, { recursive: true });
});

const by = (name: string): string[] => ["--member-key", file(`${name}.pem`)];

async function succeeds(...args: string[]): Promise<readonly string[]> {
  const ended = await command([...args, ...at]);
  expect(ended).toMatchObject({ code: 0, err: "" });
  return ended.out;
}

async function fails(...args: string[]): Promise<string> {
  const ended: Ended = await command([...args, ...at]);
  expect(ended).toMatchObject({ out: [], err: expect.stringMatching(ONE_LINE) });
  expect(ended.code).not.toBe(0);
  return ended.err;
}

/** Opens a ballot in Alice's name. @returns its id. */
async function opened(...vote: string[]): Promise<string> {
  const [line = ""] = await succeeds(...vote, ...by("alice"));
  return (
    /^counted in .*: \d more members? must sign within 7 days.*\. They run: sealane ballot sign (\w{12})$/.exec(
      line,
    )?.[1] ?? line
  );
}

test("members decide about users", async () => {
  const add = ["user", "add", "ada", "--role", "teller", "--role", "auditor", "--api-key", file("ada.key")];
  const preview = await succeeds(...add, "--preview");
  expect(preview).toEqual(["this vote is to let ada in as a user with the roles: teller, auditor"]);
  await succeeds("ballot", "sign", await opened(...add), ...by("bob"));
  const listed = ["ada  teller, auditor  (API key)"];
  expect(await succeeds("user", "list")).toEqual(listed);
  expect((await readFile(file("ada.key"), "utf8")).length).toBe(65);
  await succeeds("ballot", "sign", await opened("user", "remove", "ada"), ...by("bob"));
  expect(await succeeds("user", "list")).toEqual([]);
});

test("a member is added, and each step says what comes next", async () => {
  await makeMember("carol");
  const add = ["member", "add", file("carol.pub.pem"), "--encryption-key", file("carol.enc.pem")];
  const preview = await succeeds(...add, "--preview");
  expect(preview).toEqual([
    expect.stringMatching(/^this vote is to add the member [0-9a-f]{64}$/),
    "  members:   2 of 3 decide (now 2 of 2)",
    "  recovery:  2 of 3 shares open the ledger (now 2 of 2)",
    expect.stringMatching(/^ {2}secrets: {3}the ledger gets a new secret/),
  ]);
  const id = await opened(...add);
  const [list = ""] = await succeeds("ballot", "list");
  expect(list).toMatch(new RegExp(`^${id}  1 more member must sign to add the member `));
  const shown = await succeeds("ballot", "show", id.slice(0, 4));
  expect(shown).toContain("signed by:");
  expect(shown.at(-1)).toBe("1 more member must sign");
  expect(await succeeds("ballot", "withdraw", id, ...by("alice"))).toEqual([expect.stringMatching(/^withdrawn in/)]);
  expect(await succeeds("ballot", "list")).toEqual(["no ballot is open"]);
  expect(await fails("ballot", "sign", id, ...by("bob"))).toContain(`no open ballot is called ${id}`);
  await opened(...add);
  expect(await succeeds("ballot", "sign", id, ...by("bob"))).toEqual([expect.stringMatching(/^accepted in/)]);
  const members = await succeeds("member", "list");
  expect(members[0]).toBe("members:   2 of 3 decide");
  expect(members.filter((line) => line.endsWith("  has a share"))).toHaveLength(3);
});

test("mistakes are named", async () => {
  expect(await fails("member", "remove", "0a".repeat(32), ...by("alice"))).toContain("`sealane member list`");
  expect(await fails("ballot", "sign", "0a0a", ...by("alice"))).toContain("`sealane ballot list`");
  expect(await fails("member", "threshold", "2")).toContain("--member-key, --sign-with and --signature");
  expect(await fails("member", "threshold", "9", ...by("alice"))).toContain("only 3 members would have one");
  expect(await fails("member", "add", file("alice.pem"), ...by("alice"))).toContain("is not a member's certificate");
  expect(await fails("member", "threshold", "3", "--sign-with", "cat")).toContain("--member is missing");
  const bob = ["--member", file("bob.pub.pem")];
  expect(await fails("member", "threshold", "3", "--sign-with", "exit 3", ...bob)).toContain("exit code 3");
  expect(await fails("member", "threshold", "3", "--sign-with", "cat", ...bob)).toContain("is not an ECDSA signature");
  const other = `openssl pkeyutl -sign -inkey ${file("alice.pem")}`;
  expect(await fails("member", "threshold", "3", "--sign-with", other, ...bob)).toContain("does not fit");
});

test("a command signs with a key that the command line never sees", async () => {
  const id = await opened("member", "threshold", "3");
  const openssl = `openssl pkeyutl -sign -inkey ${file("bob.pem")}`;
  const [line] = await succeeds("ballot", "sign", id, "--sign-with", openssl, "--member", file("bob.pub.pem"));
  expect(line).toMatch(/^accepted in/);
});

test("a member signs a digest on another machine", async () => {
  const id = await opened("member", "threshold", "2");
  const bob = ["--member", file("bob.pub.pem")];
  const shown = await command(["ballot", "show", id, "--digest", ...bob, ...at]);
  await writeFile(file("digest"), Buffer.from(shown.out[0] ?? "", "hex"));
  execFileSync("openssl", ["pkeyutl", "-sign", "-inkey", file("bob.pem"), "-in", file("digest"), "-out", file("sig")]);
  const [, signedAt = ""] = /--signed-at (\S+)/.exec(shown.err) ?? [];
  const signature = ["--signature", file("sig"), ...bob];
  expect(await fails("ballot", "sign", id, ...signature)).toContain("--signed-at is missing");
  expect(await fails("ballot", "sign", id, ...signature, "--signed-at", "2026-01-01")).toContain("does not fit");
  expect(await succeeds("ballot", "sign", id, ...signature, "--signed-at", signedAt)).toEqual([
    expect.stringMatching(/^accepted in/),
  ]);
});

/** Debian has both in the packages softhsm2 and opensc. */
const TOKEN_MODULE = "/usr/lib/softhsm/libsofthsm2.so";

test("a token signs", async () => {
  need("softhsm2-util", "pkcs11-tool");
  await mkdir(file("tokens"));
  await writeFile(file("softhsm2.conf"), `directories.tokendir = ${file("tokens")}\n`);
  const env = { ...process.env, SOFTHSM2_CONF: file("softhsm2.conf") };
  const pins = ["--pin", "1234", "--so-pin", "5678"];
  execFileSync("softhsm2-util", ["--init-token", "--free", "--label", "dora", ...pins], { env, stdio: "ignore" });
  const tool = ["--module", TOKEN_MODULE, "--token-label", "dora", "--login", "--pin", "1234"];
  const pkcs11 = (...args: string[]) => execFileSync("pkcs11-tool", [...tool, ...args], { env, stdio: "ignore" });
  pkcs11("--keypairgen", "--key-type", "EC:secp384r1", "--id", "01", "--label", "member");
  // OpenSC 0.23 lists the key, but cannot write it to a file.
  const listed = execFileSync("pkcs11-tool", [...tool, "--list-objects", "--type", "pubkey"], {
    env,
    encoding: "utf8",
  });
  const [, point = ""] = /EC_POINT: +0461([0-9a-f]{194})/.exec(listed) ?? [];
  const { spki } = suite.importPoint("P-384", fromHex(point));
  await writeFile(file("dora.pub.pem"), pemEncode("PUBLIC KEY", spki));
  const sign = `SOFTHSM2_CONF=${file("softhsm2.conf")} pkcs11-tool ${tool.join(" ")} --sign --mechanism ECDSA --id 01`;

  const id = await opened("member", "add", file("dora.pub.pem"));
  const dora = [
    "--member",
    file("dora.pub.pem"),
    "--sign-with",
    `${sign} --input-file /dev/stdin --output-file /dev/stdout`,
  ];
  // With four members three must agree. The new member may be one of them.
  expect(await succeeds("ballot", "sign", id, ...dora)).toEqual([
    expect.stringMatching(/^counted in .*: 1 more member/),
  ]);
  expect(await succeeds("ballot", "sign", id, ...by("bob"))).toEqual([expect.stringMatching(/^accepted in/)]);
});
