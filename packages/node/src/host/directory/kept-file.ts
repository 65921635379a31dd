/**
 * A JSON file that a node cannot make again, and its copy (docs/spec/node.md §4). The copy of
 * `node.json` is `node.copy.json`, and ends with one more field:
 *
 *     "sha256": "5c1f…"      the hash of the text that the file would have without this field
 *
 * A text with a valid checksum is the truth. The original has one too, unless an earlier release
 * must be able to read it. A write ends only when both files are durable. So nothing relies on a
 * write that a crash has left in one of them, and either file is right then.
 */
import { createHash } from "node:crypto";
import { join } from "node:path";
import { copyOf } from "@sealane/ledger/names/internal";
import { errorCode, fieldsOf } from "@sealane/wire";
import type { shape } from "@sealane/wire/internal";
import { NodeError } from "../shared/errors.js";
import type { DamageList } from "./damage-list.js";
import { jsonText, missingFile, type SmallFiles } from "./small-files.js";

export type RepairLog = Pick<DamageList, "noteRepair">;

export interface KeptKind<T> {
  readonly name: string;
  readonly shape: shape.Shape<T>;
  readonly mode?: number;
  /** If a content has a number, the original has a checksum too. The higher number wins. */
  readonly numberOf?: (value: T) => number | undefined;
  /** Sees the JSON of each file that no checksum proves wrong, and may refuse it. */
  readonly admit?: (json: unknown) => void;
}

/** What one of the two files holds. */
interface Found<T> {
  readonly name: string;
  /** Undefined if the file is missing or cannot be read. */
  readonly text?: string | undefined;
  readonly failure?: NodeError;
  readonly json?: unknown;
  /** Undefined unless the file is valid. */
  readonly value?: T;
  readonly hasChecksum?: boolean;
}

export class KeptFile<T extends object> {
  /** The original, and then the copy. */
  readonly names: readonly [string, string];
  /** Whether a checksum has confirmed what `find` last returned. */
  isChecked = false;
  readonly #kind: KeptKind<T>;
  readonly #files: SmallFiles;
  readonly #log: RepairLog;
  readonly #usesCopy: boolean;
  /** What this process has last found or written. */
  #value: T | undefined;
  #last: Promise<unknown> = Promise.resolve();

  /** @param usesCopy - An attested node trusts no file, so a copy would not help it. */
  constructor(kind: KeptKind<T>, files: SmallFiles, log: RepairLog, usesCopy = true) {
    this.names = [kind.name, copyOf(kind.name)];
    this.#kind = kind;
    this.#files = files;
    this.#log = log;
    this.#usesCopy = usesCopy;
  }

  /**
   * @returns undefined if both files are missing.
   * @throws NodeError `data-dir-damaged` if neither is valid.
   */
  find(): Promise<T | undefined> {
    return this.#inTurn(async () => {
      const both = await this.#look();
      for (const { json } of both) if (json !== undefined) this.#kind.admit?.(json);
      const truth = this.#truthOf(both);
      [this.#value, this.isChecked] = [truth?.value, truth?.hasChecksum === true];
      if (truth !== undefined || !both.some(exists)) return truth?.value;
      // A read that fails says nothing about the content, and may work the next time.
      throw both.find(({ failure }) => failure !== undefined)?.failure ?? (await this.damaged());
    });
  }

  /** @throws NodeError `data-dir-empty`, `data-dir-damaged`. */
  async read(): Promise<T> {
    const value = await this.find();
    if (value === undefined) throw missingFile(this.#files.path, this.#kind.name);
    return value;
  }

  /**
   * Replaces the content, and leaves a file alone that has it already.
   * @param addsCopy - Without it, the copy is written only if there is one.
   */
  write(value: T, addsCopy = false): Promise<void> {
    return this.#inTurn(() => this.#store(value, addsCopy, false));
  }

  /**
   * Makes both files durable with the content that this process knows.
   * @param hadCopy - A missing copy is reported only then.
   */
  repair(hadCopy: boolean): Promise<void> {
    return this.#inTurn(async () => {
      if (this.#value !== undefined) await this.#store(this.#value, true, hadCopy);
    });
  }

  async setAside(): Promise<void> {
    this.#value = undefined;
    // Without the original, an earlier release would not know that it must stay away from the copy.
    for (const name of this.names.toReversed()) await this.#files.setAside(name);
  }

  /** The error for a content that is not valid. It has no cause, because that may quote a key. */
  async damaged(): Promise<NodeError> {
    const [original, copy] = this.names;
    const present = await this.#files.names();
    const state = (name: string): string => (present.includes(name) ? "damaged" : "missing");
    const second = present.includes(copy) ? `its copy ${copy} is damaged` : `it has no copy ${copy}`;
    const what = `${join(this.#files.path, original)} is ${state(original)}${this.#usesCopy ? `, and ${second}` : ""}`;
    const restore = "give this directory to `sealane ledger recover-secrets`, and then to `sealane restore`";
    const ways = `Put a good copy back, or let a new node join in its place. If it was the last node, ${restore}`;
    return new NodeError("data-dir-damaged", `${what}. ${ways} with a new --data-dir.`);
  }

  async #store(value: T, addsCopy: boolean, hadCopy: boolean): Promise<void> {
    const { mode, numberOf } = this.#kind;
    const [original, copy] = this.names;
    const before = await this.#look();
    const checked = jsonText({ ...value, sha256: checksumOf(value) });
    const texts = { [original]: numberOf?.(value) === undefined ? jsonText(value) : checked };
    const hasCopy = this.#usesCopy && (await this.#files.has(copy));
    const truth = this.#truthOf(before);
    const bad = truth === undefined || !(hasCopy || hadCopy) ? [] : before.filter((found) => isBad(found, truth));
    // A file that can still be read may be that of another node, with the only copy of its keys.
    for (const { name, value } of bad) if (value !== undefined) await this.#files.setAside(name);
    // An earlier release would leave the copy stale. So the original must first lock that out.
    if (addsCopy && !hasCopy) await this.#files.update(texts, mode);
    await this.#files.update(addsCopy || hasCopy ? { [copy]: checked, ...texts } : texts, mode);
    this.#value = value;
    for (const { name } of bad) this.#log.noteRepair(name, truth?.name ?? "");
  }

  #truthOf([original, copy]: readonly Found<T>[]): Found<T> | undefined {
    const rank = (found: Found<T> | undefined): number =>
      found?.value === undefined ? -2 : found.hasChecksum ? (this.#kind.numberOf?.(found.value) ?? 0) : -1;
    const best = rank(original) > rank(copy) ? original : copy;
    if (best?.value === undefined) return undefined;
    return best.hasChecksum || !contradicts(copy?.text ?? "", best.value) ? best : undefined;
  }

  #look(): Promise<Found<T>[]> {
    return Promise.all(this.names.slice(0, this.#usesCopy ? 2 : 1).map((name) => this.#lookAt(name)));
  }

  async #lookAt(name: string): Promise<Found<T>> {
    let found: Found<T> = { name };
    try {
      const text = await this.#files.readText(name);
      if (text === undefined) return found;
      found = { name, text };
      const { sha256, ...json } = fieldsOf(JSON.parse(text));
      if (sha256 === undefined ? name !== this.#kind.name : sha256 !== checksumOf(json)) return found;
      found = { name, text, json };
      this.#kind.shape(json);
      // The shape has accepted it. Its own result could have another order, and so another text.
      return { ...found, value: json as T, hasChecksum: sha256 !== undefined };
    } catch (error) {
      return error instanceof NodeError ? { name, failure: error } : found;
    }
  }

  /** A repair must not put back what a write has just replaced. */
  #inTurn<R>(work: () => Promise<R>): Promise<R> {
    const done = this.#last.then(work);
    this.#last = done.catch(() => {}); // The caller gets the error.
    return done;
  }
}

function checksumOf(value: unknown): string {
  return createHash("sha256").update(jsonText(value)).digest("hex");
}

function exists({ text, failure }: Found<unknown>): boolean {
  return text !== undefined || failure !== undefined;
}

/** A crash may leave a file that is only older, and a lack of descriptors says nothing. */
function isBad(found: Found<unknown>, truth: Found<unknown>): boolean {
  if (found.failure !== undefined) return isUnreadable(found);
  return !found.hasChecksum && jsonText(found.value) !== jsonText(truth.value);
}

function isUnreadable({ failure }: Found<unknown>): boolean {
  return errorCode(failure?.cause) === "EIO";
}

/**
 * Whether the rest of a damaged copy shows that an original without a checksum is damaged too. One
 * fault in the copy leaves either its checksum or its content as it was.
 */
function contradicts(copy: string, original: unknown): boolean {
  // A misplaced write may have left the checksum of another file further up.
  const checksum = /"sha256": "([0-9a-f]{64})"\n\}\n$/.exec(copy)?.[1];
  const content = jsonText(original).slice(0, -"\n}\n".length);
  return checksum !== undefined && checksum !== checksumOf(original) && !copy.startsWith(content);
}
