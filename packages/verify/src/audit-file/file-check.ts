/** Gives each line of a report to its check (docs/spec/proofs.md §7). */
import { PROGRAM_SUFFIX } from "@sealane/wire";
import { DetailsCheck } from "../details/details-check.js";
import { detailedIn } from "../details/digests.js";
import type { Finding } from "../kinds.js";
import { CallersCheck } from "../proof/callers.js";
import { membersIn, STATE_PAGES } from "../proof/document.js";
import { falseProof, malformed } from "../proof/errors.js";
import type { ProofOptions } from "../proof/page-check.js";
import { StateCheck } from "../proof/state-check.js";
import { isProof } from "../proof/verify-proof.js";
import { ReceiptError } from "../receipt/errors.js";
import type { VerifyOptions } from "../verdict.js";
import { type AnchorDemands, Anchors } from "../witness/anchors.js";
import { type PagePaths, pathIn } from "../witness/page-paths.js";
import { type AuditFacts, AuditFileCheck, type AuditRow, isEventsFormat } from "./events.js";
import { type AuditFileHead, readAuditLines } from "./lines.js";

const CALLERS_FORMAT = "sealane/callers/1";
/** The pages of an export of all users follow this line. */
export const CALLERS_LINE = JSON.stringify({ format: CALLERS_FORMAT });
const OTHER_VIEWER =
  "its page and script are not those of this release or an earlier one. Somebody has changed them, so do not open it " +
  "in a browser. If a later release has written the file, check it with that release";

/** @throws {ReceiptError}, {ContradictionError}, {WitnessError} as the single checks do. */
export async function checkFile(
  chunks: AsyncIterable<Uint8Array>,
  {
    onRows,
    onProgress,
    isKnownViewer,
    details: demandsDetails,
    ...trust
  }: ProofOptions & Pick<VerifyOptions, "onRows" | "onProgress" | "isKnownViewer" | "details">,
  demands: AnchorDemands,
): Promise<{ readonly finding: Finding; readonly anchors: Anchors; readonly hasUnverifiedCallers: boolean }> {
  let hasUnverifiedCallers = false;
  let file: FileCheck | undefined;
  const lines = readAuditLines(chunks, (head) => {
    if (isKnownViewer?.(head.viewer) === false) throw new ReceiptError("other-viewer", OTHER_VIEWER);
    file = new FileCheck(head, trust, new Anchors(head, demands), onRows !== undefined);
  });
  for await (const line of lines) {
    const rows = (await file?.add(line)) ?? [];
    file?.anchors.date(rows);
    hasUnverifiedCallers ||= rows.some(({ caller }) => caller?.endsWith(PROGRAM_SUFFIX));
    onProgress?.(rows.length, file?.time);
    await onRows?.(demandsDetails ? rows.map(withDemandedDetails) : rows, file?.time);
  }
  if (file === undefined) throw new TypeError("a file without a head has thrown before");
  const finding = await file.end();
  if (onRows !== undefined) for (const rows of file.lastRowGroups()) await onRows(rows, file.time);
  const isDemanded = demandsDetails === true && finding.kind === "audit-file";
  const judged = isDemanded ? { ...finding, facts: withDemandedCounts(finding.facts) } : finding;
  return { finding: judged, anchors: file.anchors, hasUnverifiedCallers };
}

function withDemandedDetails(row: AuditRow): AuditRow {
  return row.details !== undefined || detailedIn(row) === undefined ? row : { ...row, details: { state: "missing" } };
}

function withDemandedCounts(facts: AuditFacts): AuditFacts {
  if (facts.events !== undefined) return facts;
  const { missing = 0, notIncluded = 0 } = facts.details ?? {};
  const details = { shown: 0, erased: 0, expired: 0, ...facts.details, missing: missing + notIncluded, notIncluded: 0 };
  return { ...facts, details };
}

class FileCheck {
  readonly head: AuditFileHead;
  readonly anchors: Anchors;
  readonly #options: ProofOptions;
  readonly #paths: PagePaths | undefined;
  readonly #keepsValues: boolean;
  readonly #details: DetailsCheck<AuditRow> | undefined;
  #callers: CallersCheck | undefined;
  #own: AuditFileCheck | StateCheck | undefined;
  /** Whether the last line was a path. */
  #hasPath = false;
  #lastPage = "";

  constructor(head: AuditFileHead, trust: ProofOptions, anchors: Anchors, keepsValues: boolean) {
    this.#keepsValues = keepsValues;
    this.head = head;
    this.anchors = anchors;
    this.#paths = anchors.paths;
    const { crypto, serviceCertificate, consistency, identities, ledger, reference } = trust;
    this.#options = {
      crypto,
      serviceCertificate,
      consistency,
      identities,
      ledger,
      reference,
      onLeaf: this.#paths?.onLeaf,
    };
    this.#details = head.hasDetails ? new DetailsCheck(this.#options) : undefined;
  }

  get time(): number | undefined {
    return this.#own?.time;
  }

  lastRowGroups(): Iterable<readonly AuditRow[]> {
    return this.#own instanceof AuditFileCheck ? this.#own.lastRowGroups() : [];
  }

  async add(line: string): Promise<readonly AuditRow[]> {
    if (this.#own instanceof AuditFileCheck && this.#own.awaitsEvent) return this.#own.add(line);
    const path = pathIn(line);
    if (path !== undefined) {
      if (this.#paths === undefined || this.#hasPath) throw malformed("a path has no page or no checkpoint");
      this.#paths.begin(path);
      this.#hasPath = true;
      return [];
    }
    if (this.#details?.awaitsLine) return this.#addDetails(this.#details, line);
    const { format, ...others } = this.#own === undefined ? membersIn(line) : {};
    if (format === CALLERS_FORMAT && Object.keys(others).length > 0) throw malformed("a line has an unknown member");
    if (this.#details !== undefined && (isEventsFormat(format) || STATE_PAGES.has(format)))
      throw malformed("only the file of a period can have details");
    const isPage = format !== CALLERS_FORMAT && !isEventsFormat(format);
    this.#usePath(isPage);

    if (this.#callers?.hasEnded === false) await this.#callers.add(line);
    else if (!isPage && this.#callers !== undefined) throw malformed("its callers do not belong to its pages");
    else if (format === CALLERS_FORMAT) this.#callers = new CallersCheck(this.#options);
    else {
      this.#own ??= STATE_PAGES.has(format)
        ? new StateCheck(this.#options)
        : new AuditFileCheck(this.#options, this.#keepsValues);
      const rows = await this.#own.add(line);
      this.#lastPage = line;
      const callers = this.#callers;
      const withUsers = callers === undefined ? rows : rows.map((row) => ({ ...row, user: callers.userOf(row) }));
      return this.#details?.addPage(withUsers) ?? withUsers;
    }
    return [];
  }

  async #addDetails(details: DetailsCheck<AuditRow>, line: string): Promise<readonly AuditRow[]> {
    const isNotice = isProof(line);
    this.#usePath(isNotice);
    if (!isNotice) return details.addLine(line);
    await details.addNotice(line);
    return [];
  }

  #usePath(isPage: boolean): void {
    if (this.#paths !== undefined && this.#hasPath !== isPage) throw malformed("a page has no path");
    this.#hasPath = false;
  }

  async end(): Promise<Finding> {
    if (this.#own === undefined || this.#hasPath) throw falseProof("its last pages are missing");
    const { viewer } = this.head;
    const facts = await this.#own.end();
    this.#paths?.end();
    for (const rows of this.lastRowGroups()) this.anchors.date(rows);
    this.anchors.dateEnd(this.#lastPage, facts);
    const callers = await this.#callers?.end(facts, "until" in facts ? facts.until : facts.at + 1);
    const more = callers && { callers };
    if ("until" in facts)
      return { kind: "audit-file", facts: { ...facts, ...more, ...(await this.#details?.end(facts)) }, viewer };
    return { kind: "state-file", facts: { ...facts, ...more }, viewer };
  }
}
