/** One true history with its witnessed log, and the files that its operators can make. */
import { createHash } from "node:crypto";
import { spkiHash } from "@sealane/crypto";
import { CALLERS_LINE, cosign, EVENTS_FORMAT, signCheckpoint, USERS_MAP } from "@sealane/verify/parts";
import { base64, fromUtf8, utf8 } from "@sealane/wire";
import { createService, service, suite } from "../../ledger/test/fixture.js";
import { StampedLedger } from "../../ledger/test/stamped.js";
import { logOf, signerOf } from "../../ledger/test/witness.js";
import { log } from "../../ledger/test/witness-proof.js";
import { MARCH } from "./exports.js";

export const HOUR = 3_600_000;
export const hour = (count: number) => MARCH + count * HOUR;
export const SIGNERS = { service, former: createService("former", "P-256"), stranger: createService("other", "P-256") };
export const EVENTS = ["one", "two", "three"].map((what) => JSON.stringify({ who: "ada", what }));
export const ERASED = 2;
/** The recovery may have lost writes between these times. */
export const LOST = [hour(10), hour(11)];
const SALT = "07".repeat(32);

/** The lines of a report, or a proof and perhaps that of its caller. */
export interface Evidence {
  readonly name: string;
  readonly isProof: boolean;
  readonly lines: readonly string[];
  /** It comes from a second ledger, which no witness has seen. */
  readonly isFork?: boolean;
}

/** @param onOldDisk - It is called before the later changes are written. */
function written(isFork: boolean, onOldDisk?: (ledger: StampedLedger) => void): StampedLedger {
  const ledger = new StampedLedger();
  const user = (...roles: string[]) =>
    JSON.stringify({ roles, credentials: [{ type: "api-key", digest: "ab".repeat(32) }] });
  const digestOf = (event: string) => createHash("sha256").update(SALT, "hex").update(event).digest("base64");
  const batch = (first: number, events: string[]) => JSON.stringify({ first, digests: events.map(digestOf) });
  const at = (count: number) => Object.assign(ledger, { now: hour(count) });
  ledger.recoveries = [];
  at(0).write({ [USERS_MAP]: { ada: user("clerk") }, audit: { bank: batch(1, ["{}"]) }, records: { a0: "0" } });
  at(1).write({ records: { a1: "1", a2: "2", b1: "3" } }, "ada");
  at(2).write({ audit: { shop: batch(1, EVENTS.slice(0, 2)) }, records: { a1: "4" } }, "bob");
  onOldDisk?.(ledger);
  at(3).write({ [USERS_MAP]: { ada: user("clerk", "admin") } });
  if (!isFork) at(4).write({ records: { a2: null, a3: "5", b1: "6" } }, "ada");
  at(5).write({ audit: { shop: batch(3, EVENTS.slice(2)) }, "audit.erased": { shop: `[${ERASED}]` } });
  at(6).write({ records: { a1: isFork ? "forged" : "7" } }, "ada");
  at(10).write({ audit: { bank: batch(2, ["{}"]) }, records: { b2: "8" } }, "ada");
  at(11).recover();
  at(12).write({ records: { a1: "9" } }, "ada");
  return at(20);
}

function filesOf(ledger: StampedLedger, way: "plain" | "recorded"): Evidence[] {
  const isRecorded = way === "recorded";
  const proof = (...question: Parameters<StampedLedger["proof"]>) =>
    isRecorded ? ledger.recordedProof(...question) : ledger.proof(...question);
  const pages = (map: string, from: number, to: number, prefix = "") =>
    isRecorded ? ledger.recordedPages(map, from, to, prefix) : ledger.pages(map, from, to, prefix);
  const { txId } = ledger.around("records", "a1", { time: hour(7) }).change;
  const { caller } = ledger.changes.find((change) => change.txId === txId);
  const callers = [CALLERS_LINE, ...pages(USERS_MAP, 0, hour(9))];
  const events = EVENTS.map((event, at) => JSON.stringify(at + 1 === ERASED ? {} : { salt: SALT, event }));
  const sent = ledger.changes.filter(({ map, key }) => map === "audit" && fromUtf8(key) === "shop").length + 1;
  const proofs = {
    "a past value": [proof("records", "a1", { time: hour(1.5) })],
    "a later value": [proof("records", "b1", { time: hour(7) })],
    "a present value": [proof("records", "a1")],
    "a removed key": [proof("records", "a2", { time: hour(8) })],
    "a key before its first change": [proof("records", "a3", { time: hour(3) })],
    "an absent key": [proof("records", "c", { time: hour(8) })],
    "a change and its caller": [proof("records", "a1", { txId }), proof(USERS_MAP, caller, { txId })],
  };
  const files = {
    "a period": pages("records", hour(1), hour(9)),
    "a period with a recovery": pages("records", hour(5), hour(13)),
    "a prefix": pages("records", hour(1), hour(9), "a"),
    "a period with callers": [...callers, ...pages("records", hour(1), hour(9))],
    "an audit log": [
      JSON.stringify({ format: EVENTS_FORMAT, log: "shop" }),
      ...pages("audit.erased", hour(1), hour(9)),
      ...pages("audit", hour(1), hour(9)),
      ...events.slice(0, sent),
    ],
    ...(isRecorded && {
      "a prefix with notes": withNotes(ledger, () => pages("records", hour(1), hour(9), "a")),
      "a state with notes": withNotes(ledger, () => ledger.statePages("records", hour(3))),
      "a state": ledger.statePages("records", hour(3)),
      "a state with a prefix and callers": [
        ...callers,
        ...withCodecs(ledger, () => ledger.statePages("records", hour(7), "a")),
      ],
    }),
  };
  return [proofs, files].flatMap((each) =>
    Object.entries(each).map(([name, lines]) => ({ name: `${name}, ${way}`, isProof: each === proofs, lines })),
  );
}

async function publish(ledger: StampedLedger, witnesses: readonly string[]) {
  const leaves = [new Uint8Array(32), ...ledger.sign().entries.map(({ leaf }) => leaf)];
  const { place, tree } = await logOf(leaves);
  const note = signCheckpoint(log, tree);
  return { leaves, place, note: note + witnesses.map((name) => cosign(signerOf("witness", name), note, 1)).join("") };
}

export async function history() {
  const named = (files: Evidence[], name: string) => files.map((each) => ({ ...each, name: `${each.name}, ${name}` }));
  let stale: Evidence[] = [];
  const ledger = written(false, (old) => {
    old.now = hour(20);
    stale = named(filesOf(old, "plain"), "from an old disk");
  });
  const honest = [...filesOf(ledger, "plain"), ...filesOf(ledger, "recorded")];
  const { recoveries } = ledger;
  const version1 = named(filesOf(Object.assign(ledger, { recoveries: undefined }), "plain"), "in version 1");
  ledger.recoveries = recoveries;
  const fork = written(true);
  const forks = named(filesOf(fork, "recorded"), "from a fork").map((each) => ({ ...each, isFork: true }));
  return {
    changes: ledger.changes,
    honest,
    all: [...honest, ...version1, ...stale, ...forks],
    // The operators hold the key of the log, and one witness is not honest.
    logs: { true: await publish(ledger, ["a", "b"]), fork: await publish(fork, ["c"]) },
  };
}

/** The chain of identities, in which the former key ended with this transaction. */
export function identitiesUntil(last: string): string {
  const [key, own] = [SIGNERS.former, service].map(({ keyPair }) => keyPair.publicKey.spki);
  const [format, id, current] = ["sealane/identities/1", spkiHash(suite, key), spkiHash(suite, own)];
  const signature = suite.sign(service.keyPair.privateKey, utf8(`${format}\n${current}\n${id} ${last} new-key\n`));
  const former = [{ id, last, endedBy: "new-key", key: base64(key) }];
  return JSON.stringify({ format, service: current, former, signature: base64(signature) });
}

function withNotes(ledger, make) {
  ledger.marksEvents = true;
  const pages = make();
  ledger.marksEvents = false;
  return pages;
}

/** The other files keep the version of release 0.4.0. */
function withCodecs(ledger, make) {
  ledger.keyCodecs = ["plain"];
  const pages = make();
  ledger.keyCodecs = undefined;
  return pages;
}
