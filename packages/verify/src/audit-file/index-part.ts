/** Checks one of the exports in a file of format 3 (docs/spec/audit-log.md §4.1). */

import { sha256 } from "@noble/hashes/sha2.js";
import { base64, concatBytes, equalBytes, fieldsOf, formatTxId, fromUtf8, utf8 } from "@sealane/wire";
import { ExportCheck } from "../proof/export-check.js";
import type { ExportFacts, NoAnswer, PeriodAnswer, ProvenChange, Reference, SidePart } from "../proof/facts.js";
import type { ProofOptions } from "../proof/page-check.js";
import { blamePage, outOfReach, sideOptions, sidePart } from "../proof/side-part.js";
import { falseFile } from "./layers.js";
import type { Part } from "./listing.js";

/** An export with a root of its own that has passed its check. */
export interface Side {
  readonly part: Part;
  readonly facts: ExportFacts;
  /** It stands for all its changes. */
  readonly digest: string;
  readonly latest: ProvenChange | undefined;
}

interface Answer extends PeriodAnswer {
  /** The digest of each key, or of all under "". */
  readonly digests: ReadonlyMap<string, string>;
}

export class PartCheck {
  readonly part: Part;
  readonly #options: ProofOptions;
  readonly #isSide: boolean;
  #pages: ExportCheck | undefined;
  #lastSeqno: number | undefined;
  #digest = "";
  #latest: ProvenChange | undefined;

  /** @param isSide - False only for the last export, which has the root of the file. */
  constructor(part: Part, options: ProofOptions, isSide: boolean) {
    this.part = part;
    this.#options = options;
    this.#isSide = isSide;
  }

  get hasEnded(): boolean {
    return this.#pages?.cursor === null;
  }

  /** @param page - The members of that line. */
  async add(line: string, page: Readonly<Record<string, unknown>>): Promise<readonly ProvenChange[]> {
    const { map, prefix } = this.part;
    if (page.map !== map || page.prefix !== prefix) throw leftOut();
    this.#pages ??= new ExportCheck(this.#isSide ? sideOptions(this.#options, line) : this.#options);
    const changes = await this.#blaming(this.#pages.add(line));
    if (prefix !== "") this.#follow(changes, page.transactions);
    if (this.#isSide && this.#options.reference !== undefined) this.#digest = changes.reduce(extended, this.#digest);
    this.#latest = changes.at(-1) ?? this.#latest;
    return changes;
  }

  async end(): Promise<Side> {
    if (this.#pages === undefined) throw leftOut();
    const { part } = this;
    const facts = await this.#blaming(this.#pages.end());
    // Otherwise anyone could put the notices of an earlier file into this one.
    if (facts.since !== part.since || facts.until !== part.until || !facts.isOver)
      throw falseFile("a part of it is about another period");
    return { part, facts, digest: this.#digest, latest: this.#latest };
  }

  /** Each change of a key links to the one before, so not even its signer can drop one between. */
  #follow(changes: readonly ProvenChange[], transactions: unknown): void {
    const shown = [transactions].flat().flatMap((each) => fieldsOf(fieldsOf(fieldsOf(each).stamp).changes).shown);
    for (const [index, { key, txId }] of changes.entries()) {
      const isNext = this.#lastSeqno === undefined || fieldsOf(shown[index]).previous === this.#lastSeqno;
      if (!isNext || !equalBytes(key, utf8(this.part.prefix)))
        throw falseFile(`an entry before ${formatTxId(txId)} is left out`);
      this.#lastSeqno = txId.seqno;
    }
  }

  #blaming<T>(work: Promise<T>): Promise<T> {
    return this.#isSide ? work.catch(blamePage) : work;
  }
}

/**
 * Joins the exports before the last one, so that they count as their weakest.
 * @param removals - The prefix of those that may lack changes. An event would then be missing.
 */
export async function joinSides(
  sides: readonly Side[],
  removals: string,
  file: ExportFacts,
  reference: Reference | undefined,
): Promise<SidePart> {
  const isRemoval = ({ part }: Side): boolean => part.prefix.startsWith(removals);
  // A time stamp of the last statement must cover the others too.
  const seqnoOf = ({ statement }: ExportFacts): number => statement?.txId.seqno ?? Number.POSITIVE_INFINITY;
  if (sides.some((side) => !isRemoval(side) && seqnoOf(side.facts) > seqnoOf(file)))
    throw falseFile("a part of it was not recorded with the others");
  const joined = sides
    .map((side) => sidePart(side.facts, file, isRemoval(side) || side.facts.basis === "ledger"))
    .reduce((weakest, each) => (each.isInLedger ? weakest : each));
  if (reference === undefined || file.standing === "former") return joined;

  const answers = new Map<string, Answer>();
  let unconfirmed: string | undefined;
  for (const side of sides) {
    // Each query to the files of a ledger reads them all.
    const prefix = isRemoval(side) && reference.type === "ledger" ? removals : side.part.prefix;
    const name = `${side.part.map} ${prefix}`;
    const answer = answers.get(name) ?? (await digestsIn(reference, { ...side.part, prefix }));
    if ("reason" in answer) return { ...joined, unconfirmed: answer.reason };
    answers.set(name, answer);
    if ((answer.digests.get(side.part.prefix) ?? "") === side.digest) continue;
    const reason = outOfReach(reference, answer, side.latest);
    if (reason === undefined) throw falseFile(`the ${reference.type} has other notices or events`);
    unconfirmed = reason;
  }
  return unconfirmed === undefined ? { ...joined, confirmedBy: reference.type } : { ...joined, unconfirmed };
}

async function digestsIn(reference: Reference, part: Part): Promise<Answer | NoAnswer> {
  const digests = new Map<string, string>();
  const answer = await reference.period({ ...part, prefix: utf8(part.prefix) }, (changes) => {
    for (const change of changes) {
      const key = part.prefix && fromUtf8(change.key);
      digests.set(key, extended(digests.get(key) ?? "", change));
    }
  });
  return { ...answer, digests };
}

function extended(digest: string, { txId, time, key, value }: ProvenChange): string {
  const head = utf8(`${digest} ${formatTxId(txId)} ${time} ${base64(key)} `);
  return base64(sha256(concatBytes(head, value ?? new Uint8Array())));
}

export function leftOut(): Error {
  return falseFile("a part of it is left out, or is about something else");
}
