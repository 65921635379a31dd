/** Finds the leaves of each page in a witnessed log, without that log (docs/spec/proofs.md §10). */
import { base64, equalBytes, WireError } from "@sealane/wire";
import { logJoin, logLeaf } from "../merkle/hash-rules.js";
import { Frontier, subtreesOf } from "../merkle/tree.js";
import { membersIn } from "../proof/document.js";
import { malformed } from "../proof/errors.js";
import { hashes, object } from "../proof/fields.js";
import type { OnLeaf } from "../proof/leaves.js";
import { type LogCheckpoint, parseCheckpoint } from "./checkpoint.js";
import { WitnessError } from "./errors.js";

const PATH_LINE = /^\s*\{\s*"path"/;
const pathLine = object({ path: hashes });

/** It does not check who has signed the checkpoint. Its methods throw `WitnessError`. */
export class PagePaths {
  readonly #checkpoint: LogCheckpoint;
  readonly #mayEndEarly: boolean;
  readonly #leaves = new Map<number, Uint8Array>();
  #path: readonly Uint8Array[] | undefined;

  /**
   * @param mayEndEarly - Skips the leaves after the checkpoint. A time stamp covers none of them.
   */
  constructor(note: string, mayEndEarly = false) {
    this.#checkpoint = parseCheckpoint(note);
    this.#mayEndEarly = mayEndEarly;
  }

  readonly onLeaf: OnLeaf = (seqno, leaf) => {
    if (this.#mayEndEarly && seqno >= this.#checkpoint.size) return;
    if (!equalBytes(this.#leaves.get(seqno) ?? leaf, leaf)) throw notIncluded();
    this.#leaves.set(seqno, leaf);
  };

  /** Checks the page before, and takes the path for the leaves that follow. */
  begin(path: readonly Uint8Array[]): void {
    this.end();
    this.#path = path;
  }

  end(): void {
    const path = this.#path ?? [];
    if (this.#path === undefined && this.#leaves.size === 0) return;
    const { size, root } = this.#checkpoint;
    const tree = new Frontier(logJoin);
    let used = 0;
    const skipTo = (end: number): void => {
      const from = used;
      used += subtreesOf(tree.size, end).length;
      if (!tree.skipTo(end, path.slice(from, used))) throw notIncluded();
    };
    for (const [seqno, leaf] of [...this.#leaves].sort(([a], [b]) => a - b)) {
      skipTo(seqno);
      tree.push(logLeaf(leaf));
    }
    skipTo(size);
    if (used !== path.length || !equalBytes(tree.root() ?? new Uint8Array(), root)) throw notIncluded();
    this.#leaves.clear();
    this.#path = undefined;
  }
}

export function pathText(path: readonly Uint8Array[]): string {
  return JSON.stringify({ path: path.map(base64) });
}

/** @returns undefined for any other line. @throws {ReceiptError} `malformed`. */
export function pathIn(line: string): readonly Uint8Array[] | undefined {
  try {
    return PATH_LINE.test(line) ? pathLine.read(membersIn(line)).path : undefined;
  } catch (error) {
    throw error instanceof TypeError || error instanceof WireError ? malformed("a path is damaged") : error;
  }
}

function notIncluded(): WitnessError {
  return new WitnessError(
    "not-included",
    "the checkpoint does not contain the entries that the file shows. Keep the file",
  );
}
