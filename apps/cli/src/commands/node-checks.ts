/** A node's options, and the checks that need no data directory. `config check` runs them too. */

import type { AttestationOptions, NewService, WebOptions } from "@sealane/node";
import { defaultTimeouts, HEARTBEATS_PER_ELECTION_MIN, NODE_DEFAULTS } from "@sealane/node/defaults";
import { Option } from "commander";
import { LOG_APP, moduleOf } from "../app.js";
import { checkChoosers, settingsIn } from "../boot/choosers.js";
import { usageError } from "../cli-error.js";
import { durationText } from "../durations.js";
import type { Input } from "../inputs.js";
import type { Io } from "../io.js";
import type { LogLevel } from "../log.js";
import type { ListenAddress } from "../values.js";
import { type KeeperFlags, wishesOf } from "./keeper-flags.js";

export interface NodeFlags extends KeeperFlags {
  readonly dataDir: string;
  readonly node?: ListenAddress;
  readonly api?: ListenAddress;
  readonly publishedNode?: string;
  readonly publishedApi?: string;
  readonly electionTimeout?: number;
  readonly heartbeat?: number;
  readonly readLease?: number;
  readonly snapshotEvery?: number;
  readonly cacheMb?: number;
  readonly scrubEvery?: number;
  readonly upgradeAfter?: number;
  readonly replaceAfter?: number;
  readonly archive?: readonly string[];
  readonly public?: boolean;
  readonly json?: boolean;
  readonly web?: ListenAddress;
  readonly webCert?: string;
  readonly webKey?: string;
  readonly webOrigin?: readonly string[];
  readonly webIdle?: number;
  readonly webTlsMin?: "1.2" | "1.3";
  readonly app?: string;
  readonly attestation?: "snp" | "virtual";
  readonly endorsements?: readonly Input[];
  readonly monitor?: ListenAddress;
  readonly logLevel?: LogLevel;
  readonly logJson?: boolean;
  /** Only `join` has this flag. */
  readonly url?: string;
}

/** The flags that only a new service uses. */
export interface FoundingFlags {
  readonly memberCert?: readonly Input[];
  readonly curve?: "P-384" | "P-256";
  readonly memberEncryptionKey?: readonly Input[];
  readonly recoveryThreshold?: number;
}

export const MEMBERS_MAX = 1_024;
/** A node that listens on every address must be told which one others should use. */
const WILDCARDS = new Set(["0.0.0.0", "::"]);

export function curveOption(): Option {
  const what = "the curve of a new service's keys (default: P-256); P-384 is stronger, but single writes are slower";
  return new Option("--curve <curve>", what).choices(["P-384", "P-256"]);
}

/** @throws {CliError} if the flags do not fit together, or the files for web pages are invalid. */
export async function checkNodeFlags(flags: Partial<NodeFlags>): Promise<void> {
  await checkChoosers(settingsIn(flags));
  checkAddresses(flags);
  if (flags.public === true && flags.app === LOG_APP)
    throw usageError(`--app ${LOG_APP} closes the service, and --public opens it. Give only one of them`);
  const { heartbeat = NODE_DEFAULTS.heartbeatMs, readLease } = flags;
  const { electionTimeout = defaultTimeouts(heartbeat, readLease !== undefined).electionTimeoutMs } = flags;
  if (electionTimeout < HEARTBEATS_PER_ELECTION_MIN * heartbeat) {
    const what = `--election-timeout (${durationText(electionTimeout)}) must be at least ${HEARTBEATS_PER_ELECTION_MIN} times --heartbeat (${durationText(heartbeat)})`;
    throw usageError(`${what}. A plain number counts milliseconds, so write 5s for five seconds`);
  }
  await attestationOptions(flags);
  await wishesOf(flags);
  const web = webOptions(flags);
  if (web === undefined) return;
  const { checkWebFiles } = await import("../inputs.js");
  await checkWebFiles(inputOf(flags, web.certificateFile), inputOf(flags, web.keyFile));
}

/** Every file that a command reads for its node passes through here. */
export function inputOf({ attestation, dataDir }: Partial<NodeFlags>, input: Input): Input {
  return attestation === "snp" && dataDir !== undefined && typeof input === "string"
    ? hostInput(input, dataDir)
    : input;
}

/** If the file lies in the data directory, it must be a regular file, and no link is followed. */
export function hostInput(path: string, dataDir: string): Input {
  return { name: path, read: async () => (await import("@sealane/node")).readBesideHost(path, dataDir) };
}

/** @throws {CliError} unless there are all flags for web pages or none. */
export function webOptions(flags: Partial<NodeFlags>): WebOptions | undefined {
  const { web, webCert, webKey, webOrigin, webIdle: idleMs, webTlsMin: tlsMin } = flags;
  if ([web, webCert, webKey, webOrigin, idleMs, tlsMin].every((flag) => flag === undefined)) return undefined;
  if (web !== undefined && webCert !== undefined && webKey !== undefined && webOrigin !== undefined)
    return { ...web, certificateFile: webCert, keyFile: webKey, origins: webOrigin, idleMs, tlsMin };
  throw usageError("a port for web pages needs all four of --web, --web-cert, --web-key and --web-origin");
}

/** @throws {CliError} if `--endorsements` is not wanted, or its files are invalid. */
export async function attestationOptions(
  flags: Partial<NodeFlags>,
  standIn?: Io["attestation"],
): Promise<AttestationOptions | undefined> {
  const { attestation: type } = flags;
  const paths = flags.endorsements?.map((path) => inputOf(flags, path));
  if (type !== "snp" && paths !== undefined) throw usageError("--endorsements needs --attestation snp");
  if (type !== "snp") return type && { type, appFile: moduleOf(flags.app) };
  if (paths === undefined) return { type, standIn };
  const { readEndorsementFiles } = await import("../quote/endorsement-files.js");
  return { type, standIn, endorsements: await readEndorsementFiles(paths) };
}

/** Reads the files of the members. @throws {CliError} if one is invalid. */
export async function newServiceOf(flags: Partial<NodeFlags> & FoundingFlags): Promise<NewService> {
  const { memberCert = [], memberEncryptionKey, recoveryThreshold, curve } = flags;
  if (memberCert.length > MEMBERS_MAX) {
    throw usageError(`a service has at most ${MEMBERS_MAX} members, but --member-cert names ${memberCert.length}`);
  }
  if (memberEncryptionKey !== undefined && memberEncryptionKey.length !== memberCert.length) {
    throw usageError("give one --member-encryption-key for each --member-cert, in the same order, or give none");
  }
  const { readMember, readPublicEncryptionKey } = await import("../inputs.js");
  const members = [];
  for (const [index, path] of memberCert.entries()) {
    const { pem: certificate } = await readMember(inputOf(flags, path));
    const key = memberEncryptionKey?.[index];
    const encryptionKey = key && (await readPublicEncryptionKey(inputOf(flags, key)));
    members.push(encryptionKey === undefined ? certificate : { certificate, encryptionKey });
  }
  return {
    type: "new",
    members,
    ...(recoveryThreshold !== undefined && { recoveryThreshold }),
    ...(curve && { curve }),
  };
}

function checkAddresses(flags: Partial<NodeFlags>): void {
  for (const [name, published] of [
    ["api", flags.publishedApi],
    ["node", flags.publishedNode],
  ] as const) {
    const host = flags[name]?.host ?? "";
    if (!WILDCARDS.has(host) || published !== undefined) continue;
    throw usageError(
      `--${name} ${host} listens on every address. Use --published-${name} to say which one others should use`,
    );
  }
  const taken = new Map<string, string>();
  for (const name of ["node", "api", "web", "monitor"] as const) {
    const { host, port = 0 } = flags[name] ?? {};
    const other = taken.get(`${host} ${port}`);
    if (other !== undefined) throw usageError(`--${other} and --${name} both use port ${port}. Choose another one`);
    if (port !== 0) taken.set(`${host} ${port}`, name);
  }
}
