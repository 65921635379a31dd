/** A founder gives the first node other keys than it was asked to, and Alice finds out. */
import { execFileSync } from "node:child_process";
import { ClientError } from "@sealane/client";
import { checkConsortium } from "@sealane/operate";
import { beforeAll, expect, test } from "vitest";
import {
  ATTESTED,
  type AttestedNode,
  decide,
  found,
  type Member,
  newMember,
  policyFor,
  sealane,
  startAttested,
  succeeds,
  useConsortium,
} from "./consortium.js";

useConsortium();
const [alice, bob, founder] = [newMember("alice"), newMember("bob"), newMember("founder")];
const OWN = ["--member-key", alice.key, "--encryption-key", alice.encryption];
const other = ({ key, encryption }: Member): string[] => ["--other", `${key}.pub,${encryption}.pub`];
const check = ({ flags }: AttestedNode, ...more: string[]) => sealane("member", "check", ...flags, ...more);

async function differences(service: AttestedNode, ...more: string[]): Promise<string[]> {
  const { code, out } = await check(service, ...ATTESTED, ...OWN, "--json", ...more);
  const codes: string[] = JSON.parse(out).differences.map(({ code }: { code: string }) => code);
  expect(code).toBe(codes.length === 0 ? 0 : 1);
  return codes;
}

function byOpenSsl(path: string): string {
  const der = execFileSync("openssl", ["pkey", "-pubin", "-in", `${path}.pub`, "-outform", "DER"]);
  return execFileSync("openssl", ["dgst", "-sha256", "-r"], { input: der, encoding: "utf8" }).slice(0, 64);
}

let honest: AttestedNode;
beforeAll(async () => {
  honest = await found([alice, bob]);
});

test("an honest founding passes, by files or by the fingerprints of OpenSSL", async () => {
  const { code, out, err } = await check(honest, ...ATTESTED, ...OWN, ...other(bob), "--recovery-threshold", "2");
  expect([code, err]).toEqual([0, ""]);
  expect(out).toContain("recovery:  2 of 2 shares open the ledger\nchanged:   never since the founding");
  const publicKeys = ["--member", `${alice.key}.pub`, "--encryption-key", `${alice.encryption}.pub`];
  const unattested = await check(
    honest,
    ...publicKeys,
    "--other",
    `${byOpenSsl(bob.key)},${byOpenSsl(bob.encryption)}`,
  );
  expect([unattested.code, unattested.err]).toEqual([0, expect.stringContaining("only the word of a node")]);
});

test("member list shows the fingerprints that OpenSSL computes", async () => {
  const [id, encryptionKey] = [byOpenSsl(bob.key), byOpenSsl(bob.encryption)];
  const lines = `  ${id}  has a share\n    encryption key ${encryptionKey}\n`;
  expect(await succeeds("member", "list", ...honest.flags)).toContain(lines);
  const { members, recoveryThreshold } = JSON.parse(await succeeds("member", "list", ...honest.flags, "--json"));
  expect([members, recoveryThreshold]).toEqual([expect.arrayContaining([{ id, hasShare: true, encryptionKey }]), 2]);
});

test.each<[string, readonly Member[], number, string[]]>([
  ["takes her share", [{ ...alice, encryption: founder.encryption }, bob], 2, ["other-encryption-key"]],
  ["takes the share of Bob", [alice, { ...bob, encryption: founder.encryption }], 2, ["other-encryption-key"]],
  ["votes for Bob", [alice, { ...bob, key: founder.key }], 2, ["missing-member", "unexpected-member"]],
  ["adds a member", [alice, bob, founder], 2, ["unexpected-member"]],
  ["lowers the threshold", [alice, bob], 1, ["other-threshold"]],
])("a founder who %s is found out", async (_, members, threshold, codes) => {
  expect(await differences(await found(members, threshold), ...other(bob))).toEqual(codes);
});

test("one encryption key for two members fails, even if she was told to expect it", async () => {
  const twin = { ...founder, encryption: bob.encryption };
  const { code, out, err } = await check(await found([alice, bob, twin]), ...OWN, ...other(bob), ...other(twin));
  expect([code, out]).toEqual([1, ""]);
  expect(err).toMatch(/have one encryption key.*\n.*write no data to it, and have it founded again/);
});

test("a founder who had her share, and gave it back, is found out", async () => {
  const service = await found([{ ...alice, encryption: founder.encryption }]);
  const add = ["member", "add", `${alice.key}.pub`, "--encryption-key", `${alice.encryption}.pub`];
  const txId = await decide(service, [alice], ...add);
  expect(await differences(service)).toEqual(["changed"]);
  expect(await differences(service, "--since", "2.1")).toEqual(["changed"]);
  expect(await differences(service, "--since", txId)).toEqual([]);
  const mistyped = await check(service, ...OWN, "--since", "9.999");
  expect(mistyped).toMatchObject({ code: 1, err: expect.stringContaining("not a committed transaction") });
});

test("a founder who was the only member at first is found out", async () => {
  const service = await found([founder]);
  const replace = ["member", "replace", byOpenSsl(founder.key), `${alice.key}.pub`];
  await decide(service, [founder, alice], ...replace, "--encryption-key", `${alice.encryption}.pub`);
  expect(await differences(service)).toEqual(["changed"]);
});

test("only an allowed node that has made the service key can confirm a founding", async () => {
  const first = await found([alice]);
  const serviceCertificate = first.node.serviceCertificate ?? "";
  const joiner = await startAttested({ type: "join", url: first.node.apiUrl, serviceCertificate });
  await decide(first, [alice], "trust", joiner.node.nodeId);
  await joiner.node.ready;
  expect([await differences(first), await differences(joiner)]).toEqual([[], ["key-made-elsewhere"]]);
  const strict = await check(first, ...OWN, "--attested", policyFor("cc".repeat(48)));
  expect([strict.code, strict.out, strict.err]).toEqual([1, "", expect.stringContaining("is not allowed")]);
});

test.each([
  ["no key of her own", [], "give --member-key or --member"],
  ["three keys of a member", [...OWN, "--other", "a,b,c"], "--other takes"],
  ["herself among the others", [...OWN, ...other(alice)], "is named twice"],
])("%s is wrong usage", async (_, flags, text) => {
  expect(await check(honest, ...flags)).toEqual({ code: 2, out: "", err: expect.stringContaining(text) });
});

test("a release without the route passes no check", async () => {
  const client = { call: () => Promise.reject(new ClientError("not-found", "No such route.", { retryable: false })) };
  await expect(checkConsortium({ client, members: [] })).rejects.toMatchObject({ code: "old-release" });
});
