/** Whom a verifier trusts, and how many witnesses must agree (docs/spec/witnesses.md §7). */
import { equalBytes } from "@sealane/wire";
import type { Cosignature } from "./checkpoint.js";
import { WitnessError } from "./errors.js";
import { isUnsupportedKey, type KeyRole, type NoteKey, parseKey } from "./keys.js";

/** A policy has at most this many logs, witnesses and groups in all. */
const ITEMS_MAX = 256;

export interface PolicyWitness {
  /** Its name in the policy, which need not be that of its key. */
  readonly name: string;
  readonly key: NoteKey;
  /** Where a log can ask it. */
  readonly url?: string;
}

type Quorum = PolicyWitness | { readonly threshold: number; readonly members: readonly Quorum[] };

export interface WitnessPolicy {
  readonly logs: readonly NoteKey[];
  readonly witnesses: readonly PolicyWitness[];
  readonly quorum: Quorum | "none";
  /** The names of further witnesses, whose keys are not Ed25519. They never count as signers. */
  readonly unsupported?: readonly string[];
}

/**
 * @throws {WitnessError} `bad-policy`. The message names the line.
 * @example
 * const policy = parsePolicy(`log ${logKey}\nwitness auditor ${witnessKey}\nquorum auditor\n`);
 */
export function parsePolicy(text: string): WitnessPolicy {
  const reader = new PolicyReader();
  for (const [index, line] of text.split(/\r\n?|\n/).entries()) {
    const [word = "", ...fields] = line.trim().split(/[ \t]+/);
    if (word === "" || word.startsWith("#")) continue;
    try {
      reader.read(word, fields);
    } catch (cause) {
      if (!(cause instanceof WitnessError)) throw cause;
      throw new WitnessError("bad-policy", `line ${index + 1} of the policy: ${cause.message}`, { cause });
    }
  }
  const { logs, witnesses, quorum, unsupported } = reader;
  if (quorum === undefined) refuse('the policy needs a line "quorum NAME" or "quorum none"');
  return { logs, witnesses, quorum, ...(unsupported.length > 0 && { unsupported }) };
}

/**
 * The latest time since which a whole quorum has signed, in seconds since 1970.
 * @returns undefined if the quorum does not hold, and 0 if the policy demands none.
 */
export function quorumTime({ quorum }: WitnessPolicy, cosignatures: readonly Cosignature[]): number | undefined {
  const timeOf = (part: Quorum): number | undefined => {
    if ("key" in part) return cosignatures.find(({ key }) => equalBytes(key.publicKey, part.key.publicKey))?.time;
    const times = part.members.flatMap((member) => timeOf(member) ?? []);
    return times.sort((a, b) => b - a)[part.threshold - 1];
  };
  return quorum === "none" ? 0 : timeOf(quorum);
}

class PolicyReader {
  readonly logs: NoteKey[] = [];
  readonly witnesses: PolicyWitness[] = [];
  readonly unsupported: string[] = [];
  quorum: Quorum | "none" | undefined;
  readonly #named = new Map<string, Quorum>();
  /** A witness that were in two groups could count twice. */
  readonly #grouped = new Set<Quorum>();

  read(word: string, fields: readonly string[]): void {
    const [first = "", second = "", ...rest] = fields;
    if (word === "log" && fields.length >= 1 && fields.length <= 2) {
      if (second !== "") readUrl(second);
      // Such a key belongs to a log of another program.
      if (!isUnsupportedKey(first)) this.logs.push(this.#newKey("log", first));
    } else if (word === "witness" && fields.length <= 3 && isUnsupportedKey(second)) {
      this.#define(first, { threshold: 1, members: [] }); // This group never holds.
      this.unsupported.push(first);
    } else if (word === "witness" && fields.length >= 2 && fields.length <= 3) {
      const witness = { name: first, key: this.#newKey("witness", second), ...(rest[0] && { url: readUrl(rest[0]) }) };
      this.#define(first, witness);
      this.witnesses.push(witness);
    } else if (word === "group" && fields.length >= 3) {
      this.#define(first, this.#group(second, rest));
    } else if (word === "quorum" && fields.length === 1) {
      if (this.quorum !== undefined) refuse("there is a quorum already");
      this.quorum = first === "none" ? first : this.#find(first);
    } else {
      refuse('expected "log KEY [URL]", "witness NAME KEY [URL]", "group NAME all|any|COUNT NAME…" or "quorum NAME"');
    }
    if (this.logs.length + this.#named.size > ITEMS_MAX)
      refuse(`there are over ${ITEMS_MAX} logs, witnesses and groups`);
  }

  #newKey(role: KeyRole, text: string): NoteKey {
    const key = parseKey(role, text);
    const known = [...this.logs, ...this.witnesses.map((witness) => witness.key)];
    if (known.some(({ publicKey }) => equalBytes(publicKey, key.publicKey))) refuse("an earlier line has this key");
    return key;
  }

  #group(count: string, names: readonly string[]): Quorum {
    const threshold = Number(count.replace(/^all$/, String(names.length)).replace(/^any$/, "1"));
    if (!/^(all|any|[1-9][0-9]*)$/.test(count) || threshold > names.length)
      refuse(`expected "all", "any" or a number from 1 to ${names.length}`);
    const members = names.map((name) => {
      const member = this.#find(name);
      if (this.#grouped.has(member)) refuse(`"${name}" is in a group already`);
      this.#grouped.add(member);
      return member;
    });
    return { threshold, members };
  }

  #define(name: string, part: Quorum): void {
    if (name === "none" || this.#named.has(name)) refuse(`the name "${name}" is taken`);
    this.#named.set(name, part);
  }

  #find(name: string): Quorum {
    return this.#named.get(name) ?? refuse("it names a witness or group that no earlier line defines");
  }
}

function readUrl(text: string): string {
  if (!/^https?:\/\/[^/@?#]+(\/[^?#]*)?$/.test(text))
    refuse("expected an http or https address, without login or query");
  return text.replace(/\/$/, "");
}

function refuse(message: string): never {
  throw new WitnessError("bad-policy", message);
}
