/** Publishes checkpoints, once or again and again, and reports what the witnesses say. */
import { join } from "node:path";
import type { BackupSource } from "@sealane/ledger/backup";
import { nodeDisk } from "@sealane/ledger/files";
import { formatKey, type LogProgress, parsePolicy, type WitnessPolicy } from "@sealane/ledger/witness";
import type { PublisherMonitor } from "@sealane/monitor";
import { backupSource, holdsNode } from "@sealane/node";
import { base64, seqno } from "@sealane/wire";
import { withCertificate } from "../backup/back-up.js";
import { openBackup } from "../backup/place.js";
import { Repeats, repeatEvery } from "../backup/repeats.js";
import { CliError, EXIT_USAGE, errorCode } from "../cli-error.js";
import { nativeSuite, readCertificate, readText } from "../inputs.js";
import type { Io } from "../io.js";
import { sentenceOf } from "../sentence.js";
import type { ListenAddress } from "../values.js";
import { openLogPlace } from "./log-place.js";
import { Publisher, type Round } from "./publisher.js";
import { StateDirectory } from "./state-directory.js";

const NEW_ORIGIN =
  "If a restore has lost published entries, tell your verifiers, and begin a new log with another --origin, --state-dir and place";
const ADVICE: Readonly<Record<string, string>> = {
  fork: `Check --ledger. ${NEW_ORIGIN}`,
  "cut-off": `If this node or backup only lags, try again later. ${NEW_ORIGIN}`,
  "bad-tile": "Publish to an empty place, from a ledger that has all entries",
};

export interface PublishFlags {
  readonly ledger: string;
  readonly stateDir: string;
  readonly origin?: string;
  readonly policy?: string;
  readonly serviceCert?: string;
  readonly every?: number;
  readonly monitor?: ListenAddress;
  readonly json?: boolean;
}

/**
 * @throws {CliError} when the first run fails. Without `--every`, also when a witness refuses or
 * the quorum is missed.
 */
export async function publish(io: Io, target: string, flags: PublishFlags): Promise<void> {
  if (flags.monitor !== undefined && flags.every === undefined)
    throw new CliError("--monitor needs --every", { exitCode: EXIT_USAGE });
  const policy = await readPolicy(flags.policy);
  const { source, certificate } = await openLedger(flags);
  await readCertificate(nativeSuite, certificate, "the service certificate"); // before a key is made
  const place = await openLogPlace(target);
  await checkIsPublic(target, flags);
  const directory = await StateDirectory.open<LogProgress>(flags.stateDir, "log", flags.origin);
  let monitor: PublisherMonitor | undefined;
  try {
    monitor = await openMonitor(io, flags, policy);
    const publisher = new Publisher({ source, place, directory, policy });
    const report = reporter(io, formatKey(directory.signer.key), flags, monitor);
    const runOnce = async (): Promise<Round | undefined> => {
      const round = await withCertificate(certificate, (pem) => publisher.run(pem)).catch((cause: unknown) => {
        const code = errorCode(cause) ?? "";
        monitor?.handleRun(code === "fork" || code === "cut-off" ? "contradicted" : "failed");
        throw ADVICE[code] === undefined ? cause : new CliError(`${sentenceOf(cause)} ${ADVICE[code]}`, { cause });
      });
      monitor?.handleRun("done");
      await report(round);
      return round;
    };
    const round = await runOnce();
    if (flags.every !== undefined) await repeatEvery(io, flags.every, runOnce);
    else if ([...(round?.answers.values() ?? [])].some(({ type }) => type === "refused"))
      throw new CliError("a witness has refused the checkpoint");
    else if (round?.hasQuorum === false) throw new CliError("too few witnesses have cosigned the checkpoint");
  } finally {
    monitor?.stop();
    await directory.close();
  }
}

async function readPolicy(path: string | undefined): Promise<WitnessPolicy> {
  const policy = parsePolicy(path === undefined ? "quorum none" : await readText(path, "the policy"));
  const bad = policy.witnesses.find(({ url }) => url === undefined || !URL.canParse(url));
  if (bad !== undefined)
    throw new CliError(`the policy has no valid address for the witness ${bad.name}. Add it after the key`);
  return policy;
}

/** Only a node and a backup know which entries are committed. */
async function openLedger({ ledger, serviceCert }: PublishFlags) {
  if (!ledger.startsWith("s3:") && (await holdsNode(ledger)))
    return { source: backupSource(ledger), certificate: serviceCert ?? join(ledger, "service.pem") };
  const backup = await openBackup(ledger);
  if (backup === undefined) throw new CliError(`--ledger: "${ledger}" is neither the directory of a node nor a backup`);
  if (serviceCert === undefined) throw new CliError("a backup needs --service-cert", { exitCode: EXIT_USAGE });
  // A backup has only committed entries.
  const source: BackupSource = { ...backup, committedSeqno: async () => seqno(Number.MAX_SAFE_INTEGER) };
  return { source, certificate: serviceCert };
}

/** People serve the place to the world, so no private key and no ledger may be in it. */
async function checkIsPublic(target: string, { stateDir, ledger }: PublishFlags): Promise<void> {
  const locate = async (path: string) => (path.startsWith("s3:") ? [] : ((await nodeDisk.locate?.(path)) ?? []));
  const [place] = await locate(target);
  if (place === undefined) return;
  for (const [flag, path] of Object.entries({ "--state-dir": stateDir, "--ledger": ledger })) {
    if ((await locate(path)).includes(place))
      throw new CliError(`${flag} is inside "${target}", which is meant to be public. Choose another place`);
  }
  if (await holdsNode(target)) throw new CliError(`"${target}" holds a node. Choose another place for the log`);
}

async function openMonitor(io: Io, { monitor: listen }: PublishFlags, policy: WitnessPolicy) {
  if (listen === undefined) return undefined;
  const { startPublisherMonitor } = await import("@sealane/monitor");
  const witnesses = policy.witnesses.map(({ name }) => name);
  const onError = (error: unknown): void => io.warnLine(`sealane: ${sentenceOf(error)}`);
  return startPublisherMonitor({ listen, witnesses, onError }).catch((cause: unknown) => {
    throw new CliError(`--monitor cannot listen on ${listen.host}:${listen.port}. Choose another port`, { cause });
  });
}

function reporter(io: Io, key: string, { json }: PublishFlags, monitor: PublisherMonitor | undefined) {
  const repeats = new Map<string, Repeats>();
  let heading = `The log's line in a policy:\nlog ${key}\n${monitor === undefined ? "" : `monitoring: ${monitor.url}\n`}`;
  return async (round: Round | undefined): Promise<void> => {
    const { size = 0, answers = [] } = round ?? {};
    monitor?.handleCheckpoint(size);
    for (const [name, asked] of answers) {
      monitor?.handleWitness(name, { type: asked.type, size });
      const said = repeats.get(name) ?? new Repeats();
      repeats.set(name, said);
      if (asked.type === "cosigned") said.handleSuccess();
      else if (said.isNews(asked.reason, performance.now()))
        io.warnLine(`sealane: ${sentenceOf(new CliError(`the witness ${name} ${asked.reason}`))}`);
    }
    const result = { key, ...jsonOf(round), monitorUrl: monitor?.url ?? null };
    await io.printLine(json === true ? JSON.stringify(result) : `${heading}${lineOf(round)}`);
    heading = "";
  };
}

function jsonOf(round: Round | undefined): object {
  if (round === undefined) return { size: 0, root: null, published: false, quorum: false, witnesses: {} };
  const witnesses = Object.fromEntries([...round.answers].map(([name, { type }]) => [name, type]));
  return {
    size: round.size,
    root: base64(round.root),
    published: round.isPublished,
    quorum: round.hasQuorum,
    witnesses,
  };
}

function lineOf(round: Round | undefined): string {
  if (round === undefined) return "nothing to publish: the ledger has no committed entries yet";
  const names = [...round.answers].filter(([, { type }]) => type === "cosigned").map(([name]) => name);
  const what = `up to entry ${round.size - 1}, cosigned by ${names.join(", ") || "no witness"}`;
  return round.isPublished ? `published ${what}` : `held back for lack of a quorum: the checkpoint ${what}`;
}
