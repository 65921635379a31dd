/** What `sealane found` is asked for, and the addresses and files that follow from it. */
import { type Address, formatAddress, parseAddress, WireError } from "@sealane/wire";
import { InvalidArgumentError } from "commander";
import { usageError } from "../cli-error.js";
import type { FoundingFlags } from "../commands/node-checks.js";

export const MEMBERS_DEFAULT = ["member1", "member2", "member3"];
export const SETTINGS_FILE = "settings.yaml";
export const USER_KEY_FILE = "user.key";
const LOCAL = ["127.0.0.1", "127.0.0.1", "127.0.0.1"] as const;
/** Each member's RSA key takes a moment to make. More members bring their own keys. */
const NAMES_MAX = 32;

type Three<T> = readonly [T, T, T];

export interface FoundFlags extends FoundingFlags {
  readonly hosts?: Three<string>;
  readonly members?: readonly string[];
  readonly nodePort: number;
  readonly apiPort: number;
  readonly app?: string;
  readonly public?: boolean;
  readonly user?: string;
  readonly role?: readonly string[];
}

export interface PlannedNode {
  /** The name of the node's directory. */
  readonly name: string;
  readonly node: Address;
  readonly api: Address;
}

/** @throws {CliError} if two ports are the same. */
export function placesOf({ hosts = LOCAL, nodePort, apiPort }: FoundFlags): Three<PlannedNode> {
  const place = (index: 0 | 1 | 2): PlannedNode => {
    const host = hosts[index];
    const before = hosts.slice(0, index).filter((other) => other === host).length;
    return { name: `node${index}`, node: { host, port: nodePort + before }, api: { host, port: apiPort + before } };
  };
  const places = [place(0), place(1), place(2)] as const;
  const addresses = places.flatMap(({ node, api }) => [formatAddress(node), formatAddress(api)]);
  if (new Set(addresses).size === addresses.length) return places;
  throw usageError("--node-port and --api-port overlap. Choose ports further apart");
}

export function isThisMachine(host: string): boolean {
  return /^(127(\.\d+){3}|localhost|::1)$/.test(host);
}

export function hostList(text: string): Three<string> {
  if (text.trim() === "local") return LOCAL;
  const [first, second, third, ...more] = wordsOf(text).map(hostOf);
  if (first === undefined || second === undefined || third === undefined || more.length > 0)
    throw new InvalidArgumentError("Expected three hosts, such as 10.0.0.1,10.0.0.2,10.0.0.3, or the word local.");
  const hosts = [first, second, third] as const;
  if (hosts.every(isThisMachine) || !hosts.some(isThisMachine)) return hosts;
  throw new InvalidArgumentError(
    "Expected hosts that reach each other. Other machines cannot reach a loopback address.",
  );
}

/** Spells a host as URLs do, because clients compare that spelling with the certificate. */
function hostOf(text: string): string {
  const named = /^[^[].*:.*:|^::/.test(text) ? `[${text}]` : text;
  const isHost = /^(\[.*\]|[^:/?#@\\]+)$/.test(named) && URL.canParse(`https://${named}`);
  const host = isHost ? nodeHost(new URL(`https://${named}`).hostname) : undefined;
  // A URL would read 10.0.1 as 10.0.0.1, and 010 as 8.
  const isGuessed = host !== undefined && /^[\d.]+$/.test(host) && host !== text;
  if (host !== undefined && !isGuessed && host !== "0.0.0.0" && host !== "::") return host;
  throw new InvalidArgumentError(`Expected the name or IP address of a machine, without a port, and not "${text}".`);
}

function nodeHost(hostname: string): string | undefined {
  try {
    return parseAddress(`${hostname}:1`).host;
  } catch (error) {
    if (error instanceof WireError) return undefined;
    throw error;
  }
}

/** The names become those of directories, also where upper and lower case are the same. */
export function nameList(text: string): readonly string[] {
  const names = wordsOf(text);
  if (
    names.length === 0 ||
    names.length > NAMES_MAX ||
    !names.every((name) => /^[\p{L}\d][\p{L}\d_-]{0,39}$/u.test(name))
  )
    throw new InvalidArgumentError(
      `Expected 1 to ${NAMES_MAX} short names of letters, digits, - and _, such as alice,bob,carol.`,
    );
  if (new Set(names.map((name) => name.toLowerCase())).size === names.length) return names;
  throw new InvalidArgumentError("Expected each name only once.");
}

function wordsOf(text: string): string[] {
  return text.split(/[\s,]+/).filter((word) => word !== "");
}
