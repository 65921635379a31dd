/** Members with their keys in files, and attested nodes in this process on a made-up processor. */
import { generateKeyPairSync, type KeyPairKeyObjectResult } from "node:crypto";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { madeUpAmd } from "@sealane/attestation/testing";
import { type NodeOptions, type RunningNode, startNode } from "@sealane/node";
import { afterAll, expect } from "vitest";
import { run } from "../src/cli.js";
import { FakeIo } from "./fake-io.js";
import { HOST } from "./listen.js";

export const MEASUREMENT = "aa".repeat(48);

const dir = mkdtempSync(join(tmpdir(), "sealane-consortium-"));
const nodes: RunningNode[] = [];

/** Each test file calls this first, because the files of one process share this module. */
export function useConsortium(): void {
  mkdirSync(dir, { recursive: true });
  policyFor(MEASUREMENT);
  afterAll(async () => {
    await Promise.all(nodes.splice(0).map((node) => node.stop()));
    rmSync(dir, { recursive: true, force: true });
  });
}

export const at = (...names: string[]): string => join(dir, ...names);
export const newDirectory = (): string => mkdtempSync(at("host-"));

const { verifyQuote, machine } = madeUpAmd();
export const ATTESTED = ["--attested", at(`${MEASUREMENT}.json`)];

/** @returns the path of a policy that allows only this measurement. */
export function policyFor(measurement: string): string {
  const values = { measurements: [measurement], hostData: ["bb".repeat(32)] };
  const path = at(`${measurement}.json`);
  writeFileSync(path, JSON.stringify({ ...values, minimumTcbs: { "00a10f11": "541700000000000a" } }));
  return path;
}

/** The paths of the private keys. Each public key has `.pub` after that. */
export interface Member {
  readonly key: string;
  readonly encryption: string;
}

export function newMember(name: string): Member {
  const write = (path: string, { publicKey, privateKey }: KeyPairKeyObjectResult): string => {
    writeFileSync(`${path}.pub`, publicKey.export({ type: "spki", format: "pem" }));
    writeFileSync(path, privateKey.export({ type: "pkcs8", format: "pem" }));
    return path;
  };
  return {
    key: write(at(name), generateKeyPairSync("ec", { namedCurve: "P-256" })),
    encryption: write(at(`${name}.enc`), generateKeyPairSync("rsa", { modulusLength: 2048 })),
  };
}

/** Runs a command that trusts the made-up root. */
export async function sealane(...args: string[]): Promise<{ code: number; out: string; err: string }> {
  const io = Object.assign(new FakeIo(), { attestation: { verifyQuote, files: machine().files } });
  return { code: await run(args, io), out: io.out.join("\n"), err: io.err.join("\n") };
}

export async function succeeds(...args: string[]): Promise<string> {
  const ended = await sealane(...args);
  expect(ended).toMatchObject({ code: 0 });
  return ended.out;
}

export interface AttestedNode {
  readonly node: RunningNode;
  readonly dataDir: string;
  /** The flags that name this node, and a copy of the certificate that it had at its start. */
  readonly flags: readonly string[];
}

export async function startAttested(
  service: NodeOptions["service"],
  options: Partial<NodeOptions> = {},
): Promise<AttestedNode> {
  const { dataDir = newDirectory() } = options;
  const listen = { host: HOST, port: 0 };
  const standIn = { verifyQuote, files: machine({ measurement: MEASUREMENT }).files };
  const timing = { electionTimeoutMs: 60_000, heartbeatMs: 50, commitTimeoutMs: 30_000 };
  const attestation = { type: "snp", standIn } as const;
  const node = await startNode({
    ...timing,
    public: true,
    node: listen,
    api: listen,
    ...options,
    dataDir,
    service,
    attestation,
  });
  node.closed.catch(() => {}); // A test that expects a failure waits for it.
  nodes.push(node);
  const certificate = at(`${node.nodeId}.pem`);
  writeFileSync(certificate, node.serviceCertificate ?? "");
  return { node, dataDir, flags: ["--url", node.apiUrl, "--service-cert", certificate] };
}

export function found(
  members: readonly Member[],
  recoveryThreshold?: number,
  options?: Partial<NodeOptions>,
): Promise<AttestedNode> {
  const given = members.map(({ key, encryption }) => ({
    certificate: readFileSync(`${key}.pub`, "utf8"),
    encryptionKey: readFileSync(`${encryption}.pub`, "utf8"),
  }));
  return startAttested({ type: "new", members: given, ...(recoveryThreshold && { recoveryThreshold }) }, options);
}

/** Lets these members vote for a change. @returns the transaction that decided it. */
export async function decide({ flags }: AttestedNode, voters: readonly Member[], ...vote: string[]): Promise<string> {
  let out = "";
  for (const { key } of voters) out = await succeeds(...vote, ...flags, "--member-key", key);
  expect(out).toMatch(/^accepted in /);
  return /\d+\.\d+/.exec(out)?.[0] ?? "";
}
