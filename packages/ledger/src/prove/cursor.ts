/**
 * The cursors of recorded exports and of states. A node keeps nothing between two pages, so a
 * cursor carries what the earlier pages have counted. The primary records that count, so a cursor
 * has a MAC. It covers the question, and the ledger's root after the cursor's place. A cursor from
 * another copy of the ledger thus counts only if both copies are the same up to there.
 */
import { equalBytes, fromHex, hex, seqno, utf8 } from "@sealane/wire";
import { type KeylessProver, type Making, notHeld, type Prover } from "./page-maker.js";

const SECRET_LABEL = utf8("sealane cursors");
const MAC_BYTES = 16;
const SEALED = /^((\d{1,15})(?:-[0-9a-f]{1,64}){1,12})-([0-9a-f]{32})$/;

/** The first part is the next entry to look at. A text among the others is in hex. */
type Parts = readonly [at: number, ...others: (number | string)[]];

/** @param question - Differs for any two questions. */
export function* sealCursor(prover: Prover | KeylessProver, question: string, parts: Parts): Making<string> {
  const text = parts.join("-");
  return `${text}-${hex(yield* macOf(prover, question, parts[0], text))}`;
}

/**
 * @returns The parts that were sealed.
 * @throws {RangeError} if no node with this ledger has made the cursor for this question.
 */
export function* openCursor(prover: Prover | KeylessProver, question: string, cursor: string): Making<string[]> {
  const [, text = "", place = 0, mac = ""] = SEALED.exec(cursor) ?? [];
  const at = Number(place);
  if (at > prover.committed.seqno) notHeld(at); // this node is behind
  // The second HMAC keeps the time of the comparison from revealing the right MAC.
  const blind = (bytes: Uint8Array): Uint8Array => prover.suite.hmacSha256(SECRET_LABEL, bytes);
  if (at < 1 || !equalBytes(blind(fromHex(mac)), blind(yield* macOf(prover, question, at, text))))
    throw new RangeError("the cursor is not from a page with this query");
  return text.split("-");
}

function* macOf(prover: Prover | KeylessProver, question: string, at: number, text: string): Making<Uint8Array> {
  const { suite, secrets } = prover;
  const { root } = (yield { type: "signature", at })?.signature ?? notHeld(at);
  const secret = suite.hmacSha256(secrets.keyFor(seqno(at)).key, SECRET_LABEL);
  const mac = suite.hmacSha256(secret, utf8(JSON.stringify([question, text, hex(root)])));
  suite.wipe(secret);
  return mac.subarray(0, MAC_BYTES);
}
