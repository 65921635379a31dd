/**
 * The record of a node, `state.json`: its vote, and what it knows to be durable (docs/spec/node.md
 * §4). Only this file knows its form.
 */

import { copyOf, NODE_FILES } from "@sealane/ledger/names/internal";
import { shape } from "@sealane/wire/internal";
import { FORMATS_FIELDS, Formats } from "../../base/tables.js";
import { assertKnown, FORMATS_WITH_RECORD } from "../../core/state/formats.js";
import type { HardState } from "../../core/state/replay.js";
import { RELEASE } from "../shared/release.js";
import { KeptFile, type KeptKind, type RepairLog } from "./kept-file.js";
import type { SmallFiles } from "./small-files.js";

export const LEASE_FILE = NODE_FILES.lease;

/** A node makes these only after it has written its record. */
const LATER_COPIES = [NODE_FILES.node, NODE_FILES.keys].map(copyOf);

const Id = shape.object({ view: shape.view, seqno: shape.seqno });
const Milliseconds: shape.Shape<number> = (value) => {
  if (shape.number(value) < 0) throw new shape.Misfit("expected no negative number");
  return shape.number(value);
};

/** `HardState` explains the fields. */
const Content = shape.object({
  /** 2 has `needs`, which 0.1.0 refuses. 3 has a checksum, and the fields after `commitSeqno`. */
  version: shape.oneOf(1, 2, 3),
  needs: shape.optional(Formats),
  view: shape.view,
  votedFor: shape.nullable(shape.nodeId),
  commitSeqno: shape.seqno,
  promisedMs: shape.optional(Milliseconds),
  durable: shape.optional(Id),
  hasPeers: shape.optional(shape.boolean),
  first: shape.optional(shape.seqno),
  signed: shape.optional(shape.object({ seqno: shape.seqno, digest: shape.anyText })),
  isClosed: shape.optional(shape.boolean),
  gap: shape.optional(shape.object({ view: shape.view, had: Id })),
  /** It grows with each write. */
  sequence: shape.optional(shape.integer()),
});
type Content = shape.TypeOf<typeof Content>;

/** The part that all later releases keep, so that this one can say what it lacks. */
const Needs = shape.knownFields({ needs: shape.optional(shape.openObject(FORMATS_FIELDS)) });

/** Versions 1 and 2 keep the promise in a file of its own, because 0.2.0 refuses a new field. */
const Lease = shape.object({ version: shape.oneOf(1), promisedMs: Milliseconds });

const STATE: KeptKind<Content> = {
  name: NODE_FILES.state,
  shape: Content,
  numberOf: ({ sequence }) => sequence,
  admit(json) {
    let needs: Formats | undefined;
    try {
      ({ needs } = Needs(json));
    } catch {
      return; // The whole shape refuses it too.
    }
    assertKnown(RELEASE, needs);
  },
};

export class StateFile {
  readonly kept: KeptFile<Content>;
  readonly #files: SmallFiles;
  readonly #isAttested: boolean;
  #sequence = 0;
  /** The promise that was last read or written. It stays until a later state has another one. */
  #promisedMs: number | undefined;

  constructor(files: SmallFiles, log: RepairLog, isAttested: boolean) {
    this.kept = new KeptFile(STATE, files, log, !isAttested);
    this.#files = files;
    this.#isAttested = isAttested;
  }

  /**
   * Whether a directory with this state has version 3, and copies of its files. An earlier release
   * would leave them stale, so it must be locked out.
   */
  hasCopies(state: HardState | undefined): boolean {
    return !this.#isAttested && (state?.needs?.formats ?? 0) >= FORMATS_WITH_RECORD;
  }

  /** Whether all copies have been there. A crash may come between the first record and them. */
  get hadAllCopies(): boolean {
    return this.#sequence > 1;
  }

  /**
   * @returns undefined unless the directory shows that it has had a record.
   * @throws NodeError `data-dir-damaged`, FaultError `release-too-old`.
   */
  async find(): Promise<HardState | undefined> {
    const state = await this.findIfThere();
    if (state !== undefined || this.#isAttested) return state;
    for (const name of LATER_COPIES) if (await this.#files.has(name)) throw await this.kept.damaged();
    return undefined;
  }

  /** Like `find`, but returns undefined whenever the file and its copy are missing. */
  async findIfThere(): Promise<HardState | undefined> {
    const content = await this.kept.find();
    if (content === undefined) return undefined;
    const { version, sequence = 0, votedFor, ...state } = content;
    this.#sequence = Math.max(this.#sequence, sequence);
    const hasLease = version < 3 && (await this.#files.readText(LEASE_FILE)) !== undefined;
    const { promisedMs } = hasLease ? await this.#files.readJson(LEASE_FILE, Lease) : state;
    this.#promisedMs = promisedMs;
    return { ...state, votedFor: votedFor ?? undefined, ...(promisedMs !== undefined && { promisedMs }) };
  }

  async write(state: HardState): Promise<void> {
    const { needs, view, votedFor = null, commitSeqno, promisedMs = this.#promisedMs } = state;
    const common = { ...(needs && { needs }), view, votedFor, commitSeqno };
    if (this.hasCopies(state)) {
      const { durable, hasPeers, first, signed, isClosed, gap } = state;
      const more = { promisedMs, durable, hasPeers, first, signed, isClosed, gap, sequence: ++this.#sequence };
      await this.kept.write(Content(JSON.parse(JSON.stringify({ version: 3, ...common, ...more }))), true);
    } else {
      await this.kept.write({ version: needs === undefined ? 1 : 2, ...common });
      if (promisedMs !== this.#promisedMs) await this.#files.writeJson(LEASE_FILE, { version: 1, promisedMs });
    }
    this.#promisedMs = promisedMs;
  }

  async setAside(): Promise<void> {
    await this.kept.setAside();
    this.#sequence = 0;
  }
}
