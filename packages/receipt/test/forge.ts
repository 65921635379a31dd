/**
 * Edits a file as somebody with a key can. Each choice depends only on the seed and on the shape of
 * the file, and never on its random bytes, so a seed gives the same cases in every run.
 */
import { pemEncode, type ServiceIdentity } from "@sealane/crypto";
import { addWitnesses, bundleText, type LogSource, statementOf } from "@sealane/verify/parts";
import { base64, fromBase64 } from "@sealane/wire";
import { encodeConsistencyReceipt } from "../../ledger/src/cose/encode-cose.js";
import { signCose } from "../../ledger/src/cose/sign-cose.js";
import { serviceSigner, suite } from "../../ledger/test/fixture.js";
import { resigned, trust } from "../../ledger/test/stamped.js";
import { decodeConsistency } from "../../verify/src/cose/cose-sign1.js";
import { fileOf } from "./exports.js";
import { type Evidence, HOUR } from "./history.js";

export type Pick = <T>(choices: readonly T[]) => T;

/** This is the generator of Park and Miller. */
export function pickerOf(seed: number): Pick {
  let state = seed;
  return (choices) => {
    state = (state * 48_271) % 2_147_483_647;
    return choices[state % choices.length];
  };
}

const isPage = (line) => Array.isArray(line?.transactions);
const shifted = (time: string, pick: Pick) =>
  new Date(Math.max(0, Date.parse(time) + pick([-5, -2, -1, 1, 2, 5]) * HOUR + pick([-1, 0, 1]))).toISOString();

function changed(value: unknown, pick: Pick): unknown {
  if (typeof value === "number") return value + pick([-1, 1]);
  if (Array.isArray(value)) return pick([value.toReversed(), [...value, ...value.slice(-1)], []]);
  if (typeof value !== "string") return pick([null, {}]);
  if (/^\d{4}-.*Z$/.test(value)) return shifted(value, pick);
  if (/^\d+\.\d+$/.test(value)) return value.replace(pick([/^\d+/, /\d+$/]), (part) => `${+part + pick([-1, 1])}`);
  if (/^[\w+/]{43}=$/.test(value)) return base64(new Uint8Array(32).fill(1));
  return pick(["", "a", "a1", "b1", "bank", "records"]);
}

/** Drops or changes one member, at any depth. */
export function editMember(json, pick: Pick): void {
  let [parent, name] = [json, pick(Object.keys(json))];
  while (parent[name] instanceof Object && Object.keys(parent[name]).length > 0 && pick([true, true, true, false]))
    [parent, name] = [parent[name], pick(Object.keys(parent[name]))];
  if (name === undefined) return;
  if (pick([true, true, false])) parent[name] = changed(parent[name], pick);
  else if (Array.isArray(parent)) parent.splice(Number(name), 1);
  else delete parent[name];
}

/** These keep the hashes right, so only the rules of the verifier can find them. */
const EDITS = {
  "nothing is changed": () => undefined,
  "a member is changed": ({ lines, pick }) => editMember(pick(lines), pick),
  "a member of a transaction is changed": ({ page, pick }) => editMember(pick(page.transactions) ?? page, pick),
  "a moment is moved": ({ page, pick }) => {
    const name = pick(["at", "since", "until", "issuedAt"].filter((each) => each in page));
    page[name] = changed(page[name], pick);
  },
  "the moment is replaced": ({ page, pick }) => (page.at = pick([undefined, page.issuedAt, page.last])),
  "the subject is replaced": ({ page, pick }) => (page["key" in page ? "key" : "prefix"] = pick(["", "a", "b1"])),
  "a transaction is hidden": ({ page, pick }) => page.transactions.splice(pick([0, 1, -1]), 1),
  "the statement is hidden": ({ page }) => delete page.statement,
  "the statement and the last transaction are hidden": ({ page }) => delete page.statement && page.transactions.pop(),
  "the statement is changed": ({ page }) => {
    if (page.statement) page.statement.text = page.statement.text.replace(/(changes?|keys)":\d+/, '$1":0');
  },
  "the recoveries are hidden": ({ page }) => (page.recoveries &&= { shown: [], hashes: [] }),
  "it poses as version 1": ({ page }) => {
    page.format = page.format.replace("/2", "/1");
    delete page.recoveries;
    delete page.statement;
  },
  "the page is split": ({ lines, page }) => {
    if (!("prefix" in page) || page.transactions.length < 2) return;
    const { statement, root, recoveries, ...first } = page;
    const { transactions, issuedAt, last, service, ...head } = first;
    const common = { issuedAt, last, service };
    const rest = { transactions: transactions.slice(1), statement, root, recoveries };
    const halves = [
      { next: "x", transactions: transactions.slice(0, 1) },
      { cursor: "x", ...rest },
    ];
    lines.splice(lines.indexOf(page), 1, ...halves.map((half) => ({ ...head, ...half, ...common })));
  },
  "a line is dropped": ({ lines, pick }) => lines.length > 1 && lines.splice(lines.indexOf(pick(lines)), 1),
  "two lines are swapped": ({ lines }) => lines.push(...lines.splice(-2).reverse()),
  "the last event is removed": ({ lines }) => lines.at(-1).event && lines.splice(-1, 1, {}),
  "the log is renamed and emptied": ({ lines, pick }) => {
    if (!lines[0].log) return;
    lines[0].log = pick(["shop2", "shop\u200b", "bank"]);
    lines.splice(3);
  },
};
export const EDIT_NAMES = Object.keys(EDITS);

/** Returns the lines after these edits, with the signer's signatures. */
export async function forge(
  { lines: given }: Evidence,
  { edits, signer, pick, cover }: Forging,
): Promise<readonly string[]> {
  const lines = given.map((line) => JSON.parse(line));
  for (const name of edits) {
    const page = pick(lines.filter(isPage));
    if (page === undefined) continue;
    EDITS[name]({ lines, page, pick });
    if (/hidden|version 1/.test(name)) cover(page);
    if (name.includes("member")) break; // the next edit may miss that member
  }
  const signed = lines.map(async (line) => {
    if (!isPage(line)) return JSON.stringify(line);
    if (line.root?.receipt?.length > 100) line.root.receipt = await signedRoot(line.root.receipt, signer);
    line.service = base64(signer.keyPair.publicKey.spki);
    return resigned(JSON.stringify(line), () => undefined, signer);
  });
  return Promise.all(signed);
}

interface Forging {
  readonly edits: readonly string[];
  readonly signer: ServiceIdentity;
  readonly pick: Pick;
  /** Gives a page the hashes that fit the transactions that it now shows. */
  readonly cover: (page: unknown) => void;
}

async function signedRoot(receipt: string, signer: ServiceIdentity): Promise<string> {
  const { header, proofs } = decodeConsistency(fromBase64(receipt));
  const cose = signCose(
    suite,
    { ...serviceSigner(signer), issuedAt: header.issuedAt },
    header.txId,
    (await statementOf(receipt, trust)).root,
  );
  return base64(encodeConsistencyReceipt(cose, proofs[0]));
}

/** The forger knows all leaves of the ledger, and so the hashes around any of them. */
export function coverWith(leaves: readonly Uint8Array[]): Forging["cover"] {
  const rootOf = (from: number, size: number): Uint8Array =>
    size === 1
      ? leaves[from]
      : suite.sha256(Buffer.concat([rootOf(from, size / 2), rootOf(from + size / 2, size / 2)]));
  const between = (from: number, to: number): string[] => {
    if (from >= to) return [];
    const size = Math.min(2 ** Math.floor(Math.log2(to - from)), from & -from || Number.POSITIVE_INFINITY);
    return [base64(rootOf(from, size)), ...between(from + size, to)];
  };
  return ({ transactions, after, statement, root }) => {
    let from = 0;
    for (const entry of [...transactions, after, statement].filter(Boolean)) {
      const seqno = Number(entry.txId.split(".")[1]);
      entry.hashes = between(from, seqno);
      from = seqno + 1;
    }
    if (root) root.hashes = between(from, decodeConsistency(fromBase64(root.receipt)).header.txId.seqno);
  };
}

/** Anybody can add the paths from the published log. A badly damaged file gets none. */
export async function packed(
  { isProof, lines }: Evidence,
  signer: ServiceIdentity,
  log?: { readonly place: LogSource; readonly note: string },
): Promise<string> {
  const [proof, callers] = lines;
  const bundle = () => (callers === undefined ? proof : bundleText({ proof, callers }));
  const file = isProof ? bundle() : fileOf(lines, pemEncode("CERTIFICATE", signer.certificate));
  if (log === undefined) return file;
  let witnessed = "";
  try {
    for await (const piece of addWitnesses(file, log.place, log.note)) witnessed += piece;
  } catch (error) {
    if (error.name === "WitnessError" || error.name === "ReceiptError") return file;
    throw error;
  }
  return witnessed;
}
