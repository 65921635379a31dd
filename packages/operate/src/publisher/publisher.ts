/** The publisher of a transparency log: its ledger, its key, and where the log goes. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import type { FileStore } from "@sealane/ledger/backup";
import { directoryStore } from "@sealane/ledger/files";
import { ownerProblem } from "@sealane/ledger/files/internal";
import { formatKey, type LogProgress, parsePolicy, type WitnessPolicy } from "@sealane/ledger/witness";
import { backupSource, holdsNode } from "@sealane/node";
import { seqno } from "@sealane/wire";
import { type CertificateSource, certificateOfNode, withCertificate } from "../certificate.js";
import { OperateError, requireOptions } from "../errors.js";
import { StateDirectory } from "../state-directory.js";
import { stoppable } from "../stoppable.js";
import { backupIn } from "../store/backup-in.js";
import { type AuthorityOptions, readAuthorities } from "./authorities.js";
import { publishRound, type Quiet, type Round } from "./round.js";

export interface PublisherOptionsWith<Location> {
  /** The directory of a node, or a backup. */
  readonly ledger: Location;
  /** Where the log goes: a directory or `s3://BUCKET/PREFIX`. You serve it to the world. */
  readonly to: Location;
  /** Where the publisher keeps the log's private key and what it has signed. */
  readonly stateDir: string;
  /** The log's name for ever, such as `example.com/deeds`. It is needed only the first time. */
  readonly origin?: string | undefined;
  /**
   * The log that a restore has ended. This one takes its time stamps for the entries that survived.
   * Default: the folder `former-log` in the ledger's directory, if it exists.
   */
  readonly formerLog?: Location | undefined;
  /** Default: `service.pem` of the node. A backup has no default. */
  readonly serviceCertificate?: CertificateSource | undefined;
}

export interface Publisher {
  /** The log's public key, for witnesses and for policies. */
  readonly key: string;
  /**
   * Adds the new entries to the log, signs its checkpoint, and asks the witnesses of the policy.
   * It also asks each time-stamp authority of `timestamp`, if the log has grown since its last
   * answer, or if that is an hour old. The signal stops it before its next read of the ledger.
   * @returns undefined while nothing is committed. A witness or an authority that fails is a part
   * of the result.
   * @throws {WitnessError} `fork` or `cut-off` if the ledger contradicts the log, and `bad-tile`.
   */
  publish(options?: {
    policy?: WitnessPolicy | string;
    timestamp?: readonly (string | AuthorityOptions)[];
    signal?: AbortSignal;
  }): Promise<Round | undefined>;
  /** Waits for a running round, and frees the state directory. */
  close(): Promise<void>;
}

/** What the program of a folder knows for its next round. */
export interface Hints {
  /** The last committed entry. Without it, the round waits for the node to note that. */
  readonly committed?: number | undefined;
  readonly quiet?: Quiet | undefined;
}

/** @param openStore - The caller gives it, because a bundled program must not reach S3. */
export async function openPublisherWith<Location>(
  openStore: (location: Location) => Promise<FileStore> | FileStore,
  options: PublisherOptionsWith<Location>,
  { committed, quiet }: Hints = {},
): Promise<Publisher> {
  requireOptions("openPublisher", options, ["ledger", "to", "stateDir"], ["origin", "formerLog", "serviceCertificate"]);
  const from = await openStore(options.ledger);
  const { ledger, committedSeqno, certificate } = await openSource(from, options.serviceCertificate);
  if (typeof certificate !== "string") await certificate(); // before a key is made
  const problem = typeof options.to === "string" ? await ownerProblem(options.to) : undefined;
  if (problem !== undefined) throw new OperateError("bad-option", problem, { option: "to" });
  const store = await openStore(options.to);
  await checkIsPublic(store, { stateDir: directoryStore(options.stateDir), ledger: from });
  let former = options.formerLog === undefined ? formerLogIn(from) : await openStore(options.formerLog);
  const directory = await StateDirectory.open<LogProgress>(options.stateDir, "log", options.origin);
  const sizes = new Map<string, number>();
  let running: Promise<Round | undefined> | undefined;
  let closing: Promise<void> | undefined;
  return {
    key: formatKey(directory.signer.key),
    async publish(round = {}) {
      requireOptions("publish", round, [], ["policy", "timestamp", "signal"]);
      const { policy: given = "quorum none", timestamp = [], signal } = round;
      const authorities = readAuthorities(timestamp);
      // Two rounds at once could sign checkpoints that the state directory does not remember.
      if (running ?? closing) throw new OperateError("in-use", "the publisher is closed, or its last round still runs");
      const policy = typeof given === "string" ? parsePolicy(given) : given;
      const parts = {
        source: {
          ledger: stoppable(ledger, signal),
          committedSeqno: committed === undefined ? committedSeqno : async () => seqno(committed),
        },
        store,
        former,
        directory,
        policy,
        authorities,
        sizes,
        quiet,
      };
      running = withCertificate(certificate, (pem) => publishRound(parts, pem)).then((done) => {
        if (done !== undefined) former = undefined;
        return done;
      });
      return running.finally(() => {
        running = undefined;
      });
    },
    close: () => (closing ??= Promise.allSettled([running]).then(() => directory.close())),
  };
}

function formerLogIn({ location }: FileStore): FileStore | undefined {
  const path = join(location, "former-log");
  return existsSync(path) ? directoryStore(path) : undefined;
}

/** Only a node and a backup know which entries are committed. */
async function openSource(store: FileStore, certificate: CertificateSource | undefined) {
  const { location } = store;
  if (await holdsNode(location))
    return { ...backupSource(location), certificate: certificate ?? certificateOfNode(location) };
  const backup = await backupIn(store);
  if (backup === undefined) {
    const message = `"${location}" is neither the directory of a node nor a backup`;
    throw new OperateError("no-ledger", message, { option: "ledger" });
  }
  if (certificate === undefined)
    throw new OperateError("bad-option", "a backup needs the service certificate", { option: "serviceCertificate" });
  // A backup has only committed entries.
  return { ...backup, committedSeqno: async () => seqno(Number.MAX_SAFE_INTEGER), certificate };
}

/** People serve the log to the world, so no private key and no ledger may be in its store. */
async function checkIsPublic(log: FileStore, secrets: Readonly<Record<string, FileStore>>): Promise<void> {
  const [root = ""] = await log.locate();
  for (const [option, store] of Object.entries(secrets)) {
    if (!(await store.locate()).includes(root)) continue;
    const what = `"${store.location}" is inside "${log.location}", which is meant to be public`;
    throw new OperateError("unsafe-location", `${what}. Choose another place`, { option });
  }
  const held = (await holdsNode(log.location)) ? "a node" : (await backupIn(log)) && "a backup";
  if (held)
    throw new OperateError("unsafe-location", `"${log.location}" holds ${held}. Choose another place for the log`);
}
