/** Shows which roles and credentials a caller had at a change (docs/spec/proofs.md §5.8). */
import { equalBytes, fieldsOf, formatTxId, hex, utf8 } from "@sealane/wire";
import { reservedFor } from "@sealane/wire/internal";
import { membersIn } from "./document.js";
import { falseProof } from "./errors.js";
import { ExportCheck } from "./export-check.js";
import type { Anchor, ExportFacts, ProofFacts, ProvenChange, SidePart, UserRecord } from "./facts.js";
import type { ProofOptions } from "./page-check.js";
import { blamePage, outOfReach, sideOptions, sidePart } from "./side-part.js";
import { verifyProof } from "./verify-proof.js";

export const USERS_MAP = "public:sealane.gov.users";
/** A verifier keeps all changes of users in memory. Each takes about 1 kB. */
const RECORDS_MAX = 100_000;

/** Adds the record of its caller to the facts of a proof. @throws {ReceiptError} */
export async function withCaller(facts: ProofFacts, page: string, options: ProofOptions): Promise<ProofFacts> {
  const own = await verifyProof(page, sideOptions(options, page)).catch(blamePage);
  const { caller, txId } = facts.change ?? {};
  const { map, key, at, change, next, basis } = own;
  const moment = at !== undefined && "txId" in at ? at.txId : undefined;
  // If the entry has changed the record too, a proof at that entry cannot show the one before it.
  const entry = next !== undefined && moment?.seqno === (txId?.seqno ?? 0) - 1 ? next.txId : moment;
  const isAtChange =
    at !== undefined && entry !== undefined && txId !== undefined && formatTxId(entry) === formatTxId(txId);
  if (caller === undefined || !isAtChange || map !== USERS_MAP || !equalBytes(key, utf8(caller)))
    throw falseProof("its record of a user is not that of its caller");
  let callers = sidePart(own, facts, basis === "ledger" || change?.txId.seqno === moment?.seqno);
  const { reference } = options;
  if (reference !== undefined && facts.standing !== "former") {
    const answer = await reference.key({ map, key, at });
    if ("reason" in answer) callers = { ...callers, unconfirmed: answer.reason };
    else if (isSameChange(answer.change, change)) callers = { ...callers, confirmedBy: reference.type };
    else throw falseProof(`the ${reference.type} has another record of its caller`);
  }
  const isUser = mayBeUser(caller) && change !== undefined && change.txId.seqno !== txId.seqno;
  return { ...facts, callers, user: isUser ? recordOf(change) : null };
}

/** Takes the pages of an export of all users, and then says who a caller was. */
export class CallersCheck {
  readonly #options: ProofOptions;
  #pages: ExportCheck | undefined;
  #facts: ExportFacts | undefined;
  readonly #changes: ProvenChange[] = [];
  /** By the user's id in hex. Each list ascends. */
  readonly #records = new Map<string, { readonly seqno: number; readonly user: UserRecord | null }[]>();

  constructor(options: ProofOptions) {
    this.#options = options;
  }

  get hasEnded(): boolean {
    return this.#facts !== undefined;
  }

  async add(page: string): Promise<void> {
    this.#pages ??= new ExportCheck(sideOptions(this.#options, page));
    for (const change of await this.#pages.add(page).catch(blamePage)) {
      if (change.map !== USERS_MAP) throw notAllUsers();
      if (this.#changes.push(change) > RECORDS_MAX)
        throw falseProof(`it has more than ${RECORDS_MAX} records of users`);
      const records = this.#records.get(hex(change.key)) ?? [];
      records.push({ seqno: change.txId.seqno, user: recordOf(change) });
      this.#records.set(hex(change.key), records);
    }
    if (this.#pages.cursor === null) this.#facts = await this.#pages.end().catch(blamePage);
  }

  userOf({ caller, txId }: ProvenChange): UserRecord | null {
    const records = mayBeUser(caller) ? this.#records.get(hex(utf8(caller))) : undefined;
    return records?.findLast(({ seqno }) => seqno < txId.seqno)?.user ?? null;
  }

  /** @param end - The first time that the file's own pages are not about. */
  async end(file: Anchor, end: number): Promise<SidePart> {
    if (this.#facts === undefined) throw notAllUsers();
    const { map, prefix, since, until, basis } = this.#facts;
    if (map !== USERS_MAP || prefix.length > 0 || since > 0 || until < end) throw notAllUsers();
    const part = sidePart(this.#facts, file, basis === "ledger");
    const { reference } = this.#options;
    if (reference === undefined || file.standing === "former") return part;
    let count = 0;
    let isSame = true;
    const due = Math.min(end, file.issuedAt);
    const answer = await reference.period({ map, prefix, since, until: due }, (changes) => {
      for (const change of changes) isSame = isSameChange(change, this.#changes[count++]) && isSame;
    });
    if ("reason" in answer) return { ...part, unconfirmed: answer.reason };
    const next = this.#changes[count];
    if (isSame && (next?.time ?? end) >= due) return { ...part, confirmedBy: reference.type };
    const unconfirmed = isSame ? outOfReach(reference, answer, next) : undefined;
    if (unconfirmed !== undefined) return { ...part, unconfirmed };
    throw falseProof(`the ${reference.type} has other records of its callers`);
  }
}

/** Earlier releases let a user have a reserved id. */
function mayBeUser(caller: string | undefined): caller is string {
  return caller !== undefined && reservedFor(caller) === undefined;
}

function recordOf({ txId, value }: ProvenChange): UserRecord | null {
  if (value === undefined) return null;
  const { roles, credentials } = membersIn(value);
  const isCredential = (each: unknown): each is UserRecord["credentials"][number] => {
    const { type, digest, until = 0 } = fieldsOf(each);
    return typeof type === "string" && typeof digest === "string" && typeof until === "number";
  };
  const hasRoles = Array.isArray(roles) && roles.every((role) => typeof role === "string");
  if (hasRoles && Array.isArray(credentials) && credentials.every(isCredential)) return { roles, credentials, txId };
  throw falseProof("the ledger has no record of a user here");
}

function isSameChange(a: ProvenChange | undefined, b: ProvenChange | undefined): boolean {
  const textOf = (change: ProvenChange | undefined): string | undefined =>
    change && [formatTxId(change.txId), hex(change.key), change.value && hex(change.value)].join();
  return textOf(a) === textOf(b);
}

function notAllUsers(): Error {
  return falseProof("its records of users are not all that there were until its end");
}
