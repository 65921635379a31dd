/** The one function that says what a file proves. Start to read here. */
import { fieldsOf } from "@sealane/wire";
import { requireAsked } from "./asked.js";
import { checkFile } from "./audit-file/file-check.js";
import { describeFinding } from "./describe/describe.js";
import { TIMESTAMPS_UNCHECKED } from "./describe/timestamps.js";
import { iso, limit } from "./describe/words.js";
import { type Evidence, type FileContent, type Finding, identifyChunks, identifyOriginal, type Kind } from "./kinds.js";
import { type Level, reaches, sidePartsOf } from "./level.js";
import { cannotCheck, isContent, requireFit, requireValid } from "./options.js";
import { withCaller } from "./proof/callers.js";
import { ProofError } from "./proof/errors.js";
import type { ProofFacts } from "./proof/facts.js";
import type { ProofOptions } from "./proof/page-check.js";
import { verifyProof } from "./proof/verify-proof.js";
import { checkReceipt } from "./receipt/confirm-receipt.js";
import { verifyConsistencyReceipt } from "./receipt/consistency-receipt.js";
import { ContradictionError } from "./receipt/contradiction.js";
import { ReceiptError } from "./receipt/errors.js";
import { type ReceiptCrypto, webCrypto } from "./receipt/receipt-crypto.js";
import { compareRecord } from "./record.js";
import { refusedFor } from "./refusal.js";
import type { Invalid, Valid, Verdict, VerifyOptions } from "./verdict.js";
import { Anchors } from "./witness/anchors.js";
import { WitnessError } from "./witness/errors.js";
import { verifyQuorum, verifyWitnessedLeaf, verifyWitnessProof, type WitnessedCheckpoint } from "./witness/proof.js";
import { verifyWitnessedRoots } from "./witness/witnessed-root.js";

type Checks = VerifyOptions & { readonly crypto: ReceiptCrypto };

interface Found {
  readonly finding: Finding;
  readonly anchors?: Anchors;
  /** Whether a row of a report has a caller whom an embedded program has named. */
  readonly hasUnverifiedCallers?: boolean;
}

const CALLERS_UNCHECKED = limit(
  "The program that wrote to the ledger has named callers. Nothing has checked those names.",
);
const VIEWER_UNCHECKED = limit("The page in this file was not checked, so a browser may show anything.");
const WITNESSES_UNCHECKED = limit("The file has signatures of witnesses. They count only with a policy of your own.");

/**
 * Checks a receipt, a consistency receipt, a proof, a report, a witness proof or a
 * checkpoint. It needs no node and no clock. A false file gives a verdict, and never an exception.
 * @param file - As it was saved: text or bytes, in UTF-8 or UTF-16. A report can be larger than
 *   the memory, so it may also be a stream of bytes.
 * @throws {TypeError} for a mistake in the call, such as an unknown option, and what your own
 * functions and streams throw.
 * @example
 * const verdict = await verify(await readFile("proof.json"), { serviceCertificate });
 * if (verdict.result !== "proven") throw new Error(verdict.title);
 */
export async function verify<K extends Kind = Kind>(file: FileContent, options: VerifyOptions<K>): Promise<Verdict<K>> {
  requireValid(options);
  const isWhole = isContent(file);
  if (!isWhole && !(Symbol.asyncIterator in fieldsOf(file)))
    throw new TypeError("the file must be text, a Uint8Array, or a stream of bytes");
  const chunks = isWhole ? undefined : file[Symbol.asyncIterator]();
  let kind: Kind | undefined;
  try {
    const evidence = isWhole ? identifyOriginal(file) : chunks && (await identifyChunks(chunks));
    if (evidence === undefined)
      throw new ReceiptError("malformed", "this is not a receipt, a proof, a report or a checkpoint");
    ({ kind } = evidence);
    // Only its pages say whether an HTML file holds a state.
    const mayBeState = kind === "audit-file" && options.kinds?.some((each) => each === "state-file");
    requireFit(mayBeState ? "state-file" : kind, mayBeState ? { ...options, details: undefined } : options);
    const checks = { ...options, crypto: options.crypto ?? defaultCrypto() };
    const found = await check(evidence, checks);
    ({ kind } = found.finding);
    requireFit(kind, options);
    const verdict = await judge(found, evidence.kind === "proof" ? evidence.salt : undefined, checks);
    return verdict as Verdict<K>; // `requireFit` has compared the kind
  } catch (error) {
    if (error instanceof ReceiptError || error instanceof ContradictionError || error instanceof WitnessError)
      return invalid(kind, error);
    throw error;
  } finally {
    await chunks?.return?.();
  }
}

async function check(evidence: Evidence, checks: Checks): Promise<Found> {
  const { claims, witnesses, timestamps, details, onRows, onProgress, serviceCertificate, ...trust } = checks;
  const { kind, content } = evidence;
  if (kind === "checkpoint") return { finding: { kind, facts: verifyQuorum(content, needed(witnesses, "witnesses")) } };
  const options = {
    ...trust,
    ...(claims && { claims }),
    serviceCertificate: needed(serviceCertificate, "serviceCertificate"),
  };
  switch (kind) {
    case "receipt":
      return { finding: { kind, ...(await checkReceipt(content, options)) } };
    case "consistency-receipt":
      return { finding: { kind, facts: await verifyConsistencyReceipt(content, options) } };
    case "proof": {
      const anchors = new Anchors(evidence, { witnesses, timestamps });
      return { finding: { kind, facts: await checkBundle(evidence, options, anchors) }, anchors };
    }
    case "audit-file":
      return checkFile(content, { ...options, details, onRows, onProgress }, { witnesses, timestamps });
    case "witness-proof":
      return {
        finding: { kind, facts: await verifyWitnessProof(content, { ...options, ...needed(witnesses, "witnesses") }) },
      };
  }
}

async function checkBundle(
  { content, callers, paths = [] }: Extract<Evidence, { kind: "proof" }>,
  trust: ProofOptions,
  anchors: Anchors,
): Promise<ProofFacts> {
  const inLog = anchors.paths;
  const options = { ...trust, onLeaf: inLog?.onLeaf };
  inLog?.begin(paths[0] ?? []);
  let facts = await verifyProof(content, options);
  if (callers !== undefined) {
    inLog?.begin(paths[1] ?? []);
    facts = await withCaller(facts, callers, options);
  }
  inLog?.end();
  anchors.date(facts.change === undefined ? [] : [facts.change]);
  anchors.dateEnd(content, facts);
  return facts;
}

/** Compares a genuine file with the reader's demands. */
async function judge(found: Found, salt: Uint8Array | undefined, checks: Checks): Promise<Verdict> {
  const { finding, anchors: { checkpoint, hasTimestamps, dated: own } = {} } = found;
  // A reader who names a time also asks that the key had no later change until then.
  const isEndOpen = own?.end?.type === "write" && typeof checks.asked?.at === "number";
  const dated = isEndOpen ? { ...own, end: { type: "unrecorded" } as const } : own;
  // The first signature under a checkpoint is that of its log.
  const hasWitnesses = checkpoint !== undefined && (!hasTimestamps || checkpoint.split("\n\u2014 ").length > 2);
  requireAsked(finding, checks.asked);
  const witnessed = await checkWitnesses(found, checks);
  const limits = [
    ...(found.hasUnverifiedCallers ? [CALLERS_UNCHECKED] : []),
    ...("viewer" in finding && checks.isKnownViewer === undefined ? [VIEWER_UNCHECKED] : []),
    ...(hasWitnesses && witnessed === undefined ? [WITNESSES_UNCHECKED] : []),
    ...(hasTimestamps && dated === undefined ? [TIMESTAMPS_UNCHECKED] : []),
  ];
  const isLogAsked = checks.asked?.log !== undefined;
  const { isWhole, ...description } = describeFinding(finding, {
    witnessed,
    isLogAsked,
    asked: checks.asked,
    now: checks.now,
    acceptedRecoveries: checks.acceptedRecoveries,
    limits,
    dated,
  });
  const valid: Valid = {
    result: isWhole ? "proven" : "limited",
    ...description,
    ...finding,
    witnessed,
    ...(dated && { dated }),
  };
  const verdict = await compareRecord(valid, salt, checks);
  if (verdict.error !== undefined) return verdict;
  const ofPolicy: Level | undefined = witnessed && (witnessed.quorumTime === undefined ? "recorded" : "witnessed");
  const unmet = [ofPolicy, checks.level].find((level) => level !== undefined && !reaches(verdict.level, level));
  return unmet === undefined ? verdict : belowLevel(verdict, unmet);
}

async function checkWitnesses(
  { finding: { kind, facts }, anchors }: Found,
  { witnesses, crypto }: Checks,
): Promise<WitnessedCheckpoint | undefined> {
  if (kind === "witness-proof" || kind === "checkpoint") return facts;
  if (witnesses === undefined || kind === "consistency-receipt") return undefined;
  const { log, recent } = witnesses;
  // A new checkpoint fits an old proof too.
  if (kind === "proof" && facts.at === undefined && recent && facts.issuedAt < 1_000 * (recent.now - recent.ageMax))
    throw new WitnessError(
      "stale",
      `it shows the value of ${iso(facts.issuedAt)}, which is more than ${recent.ageMax} s ago`,
    );
  if (log === undefined) {
    if (anchors?.checkpoint !== undefined) return verifyQuorum(anchors.checkpoint, witnesses);
    throw cannotCheck('this file has no checkpoint, so it needs the published log in the option "witnesses.log"');
  }
  if (kind === "receipt") return verifyWitnessedLeaf(facts, log, witnesses);
  return verifyWitnessedRoots([facts, ...sidePartsOf(facts)], log, { ...witnesses, suite: crypto });
}

function belowLevel(fileAlone: Valid, demanded: Level): Invalid {
  const { kind, level } = fileAlone;
  let advice = "";
  if (level === "asserted") advice = ". Ask the operators for a file with a recorded statement";
  else if (level === "recorded")
    advice = fileAlone.witnessed === undefined ? ". Give a policy that names your witnesses" : "";
  const reason = `its weakest part is only ${level}, and you demand the level ${demanded}${advice}`;
  const error = new ReceiptError("below-level", reason);
  return { result: "refused", kind, title: `The file does not reach the level ${demanded}`, reason, error, fileAlone };
}

function needed<T>(value: T | undefined, option: string): T {
  if (value === undefined) throw cannotCheck(`this file needs the option "${option}"`);
  return value;
}

function defaultCrypto(): ReceiptCrypto {
  const { subtle } = globalThis.crypto;
  if (subtle === undefined) throw cannotCheck("open this page over HTTPS to check it");
  return webCrypto(subtle);
}

function invalid(kind: Kind | undefined, error: Invalid["error"]): Invalid {
  const reason = error instanceof ProofError ? error.reason : error.message;
  if (error.code === "cannot-check" || error.code === "bad-service-certificate")
    return { result: "unchecked", kind, title: "The file was not checked", reason, error };
  return refusedFor(kind, error, reason);
}
