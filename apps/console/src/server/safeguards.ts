/**
 * Says how far a backup reaches, and what witnesses have signed. Other processes do both, and no
 * route of a node tells of them. So the console reads their files, if flags say where they are.
 */
import { stat } from "node:fs/promises";
import { join } from "node:path";
import { type Client, ClientError } from "@sealane/client";
import { nativeSuite } from "@sealane/crypto/native";
import { backupExtent, backupPlace } from "@sealane/ledger/backup";
import { suiteCrypto } from "@sealane/ledger/receipt";
import {
  buildWitnessProof,
  type LogSource,
  openCheckpoint,
  parsePolicy,
  quorumTime,
  verifyCosignatures,
  verifyWitnessProof,
  type WitnessPolicy,
} from "@sealane/ledger/witness";
import { type FileStore, openLogSource, openStore } from "@sealane/operate/store";
import { fromUtf8 } from "@sealane/wire";
import type * as views from "../views.js";
import { serviceIdOf } from "../wording.js";
import { lastCommitted } from "./health-check.js";
import type { Link } from "./link.js";
import { problemOf } from "./problems.js";

/** A copy is lagging if it lacks entries, and is older than this. */
const LATE_MS = 86_400_000;
const SOON = { timeoutMs: 3_000 };
const NO_BACKUP = "The ledger does not know its backups. Start the console with `--backup PLACE` to see yours.";
const NO_LOG =
  "The ledger does not know its witnesses. Start the console with `--checkpoints PLACE --policy FILE` to see yours.";

export interface SafeguardOptions {
  /** The backup to show: a directory or `s3://BUCKET/PREFIX`. */
  readonly backup?: string | undefined;
  /** The published log to show, and the text of the policy that you trust. */
  readonly checkpoints?: { readonly log: string; readonly policy: string } | undefined;
}

export type Safeguards = Record<"backup" | "witnesses", (link: Link) => Promise<views.Safeguard>>;

/** @throws {OperateError} for an invalid location, and `WitnessError` for an invalid policy. */
export async function openSafeguards({ backup, checkpoints }: SafeguardOptions): Promise<Safeguards> {
  const store = backup === undefined ? undefined : await openStore(backup);
  const log = checkpoints && (await openLogSource(checkpoints.log));
  const policy = checkpoints && parsePolicy(checkpoints.policy);
  const failed = (link: Link) => (error: unknown) => said("bad", "The check fails", problemOf(error, link.explain));
  return {
    backup: async (link) => (store ? backupOf(link, store).catch(failed(link)) : said("unknown", "Unknown", NO_BACKUP)),
    witnesses: async (link) =>
      log && policy
        ? withUncounted(await witnessesOf(link, log, policy).catch(failed(link)), policy)
        : said("unknown", "Unknown", NO_LOG),
  };
}

function withUncounted(found: views.Safeguard, { unsupported }: WitnessPolicy): views.Safeguard {
  if (unsupported === undefined) return found;
  const uncounted = `These witnesses do not count, because their keys are not Ed25519: ${unsupported.join(", ")}.`;
  return { ...found, detail: `${found.detail} ${uncounted}` };
}

async function backupOf(link: Link, store: FileStore): Promise<views.Safeguard> {
  const { location } = store;
  const extent = await backupExtent(backupPlace(store));
  if (extent === undefined)
    return said("bad", "No backup", "The place of `--backup` has no entries. Run `sealane backup`.");
  if (!extent.services.some((pem) => serviceIdOf(pem) === serviceIdOf(link.pem))) {
    const why =
      "The backup does not name the current key of this service. It is of another service, or of an earlier key.";
    return said("unknown", "Unknown", `${why} Check it with \`sealane ledger verify\`.`);
  }
  // The list of a bucket's files has no times here.
  const time = location.startsWith("s3:") ? undefined : (await stat(join(location, extent.file))).mtimeMs;
  const { state, text, detail } = await reach(link.client, extent.last, time);
  const facts = time === undefined ? [] : [{ label: "Newest file", time }];
  return { state, text, detail: `${detail} Check its content with \`sealane ledger verify\`.`, facts };
}

async function witnessesOf(link: Link, log: LogSource, policy: WitnessPolicy): Promise<views.Safeguard> {
  const file = await log.read("checkpoint");
  if (file === undefined)
    return said("bad", "No log", "The place of `--checkpoints` has none. Run `sealane checkpoint publish`.");
  const note = fromUtf8(file);
  const last = openCheckpoint(note, policy.logs).size - 1;
  const cosignatures = verifyCosignatures(
    note,
    policy.witnesses.map(({ key }) => key),
  );
  const facts = policy.witnesses.map(({ name, key }) => {
    const seconds = cosignatures.find((each) => each.key === key)?.time;
    return { label: name, time: seconds === undefined ? null : seconds * 1_000 };
  });
  const seconds = quorumTime(policy, cosignatures);
  if (seconds === undefined) {
    return said(
      "bad",
      "Too few witnesses",
      "Too few witnesses have signed. `sealane checkpoint publish` says why.",
      facts,
    );
  }
  if (seconds === 0) return said("warn", "No witness demanded", "This policy rules out no other history.", facts);
  const found = await reach(link.client, last, seconds * 1_000);
  if (found.state === "bad" || found.state === "unknown") return { ...found, facts };
  try {
    await requireSameHistory(link, log, policy, last);
  } catch (error) {
    if (!(error instanceof ClientError)) throw error;
    return said(
      "unknown",
      "Unknown",
      `The console cannot compare the log with the service. ${problemOf(error, link.explain)}`,
      facts,
    );
  }
  return { ...found, detail: `Enough witnesses have signed this ledger's history. ${found.detail}`, facts };
}

/** A log could be that of any ledger, until the receipt of its last write fits it. */
async function requireSameHistory(
  { client, pem }: Link,
  log: LogSource,
  policy: WitnessPolicy,
  last: number,
): Promise<void> {
  for await (const { txId, signature } of client.entries({ ...SOON, to: last, newestFirst: true })) {
    if (signature !== null) continue;
    const options = { crypto: suiteCrypto(nativeSuite), serviceCertificate: pem, policy };
    // The current key signs this form, even for a transaction from before its time.
    const { receipt } = await client.receipt(txId, { ...SOON, form: "cose" });
    await verifyWitnessProof(await buildWitnessProof(receipt, log, options), options);
    return;
  }
}

/** Compares a copy that ends with the entry `last` with the service. */
async function reach(client: Client, last: number, timeMs: number | undefined): Promise<views.Safeguard> {
  const text = `Up to entry ${last.toLocaleString("en")}`;
  const committed = await lastCommitted(client, SOON);
  if (committed === undefined) return said("unknown", text, "The service does not say how far it has come.");
  const missing = committed - last;
  if (missing < 0)
    return said("bad", text, "The service has fewer entries, so it has lost some or has another history.");
  if (missing === 0) return said("good", "Up to date", `It has all ${last.toLocaleString("en")} entries.`);
  const lack = `It lacks the newest ${missing === 1 ? "entry" : `${missing.toLocaleString("en")} entries`}`;
  if (timeMs === undefined) return said("unknown", text, `${lack}. Its age is unknown.`);
  const isLate = Date.now() - timeMs > LATE_MS;
  return isLate ? said("warn", text, `${lack}, and is over a day old.`) : said("good", text, `${lack}.`);
}

function said(state: views.State, text: string, detail: string, facts: views.Safeguard["facts"] = []): views.Safeguard {
  return { state, text, detail, facts };
}
