/** Publishes checkpoints, once or again and again, and reports what the witnesses say. */
import { parsePolicy, type WitnessPolicy } from "@sealane/ledger/witness";
import { type PublisherMonitor, startPublisherMonitor } from "@sealane/monitor";
import { openPublisher, type Round } from "@sealane/operate";
import { base64, errorCode } from "@sealane/wire";
import { CliError, usageError } from "../cli-error.js";
import { readServicePem } from "../inputs.js";
import type { Io } from "../io.js";
import { Repeats, repeatEvery } from "../repeats.js";
import { sentenceOf } from "../sentence.js";
import type { ListenAddress } from "../values.js";
import { type AuthorityFlags, authoritiesOf } from "./authorities.js";
import { readPolicyText } from "./policy-file.js";

const NEW_ORIGIN =
  "If a restore has lost published entries, tell your verifiers, and begin a new log with another --origin, --state-dir and place. With --former-log, it keeps the time stamps of this one";
const ADVICE: Readonly<Record<string, string>> = {
  fork: `Check --ledger. ${NEW_ORIGIN}`,
  "cut-off": `If this node or backup only lags, try again later. ${NEW_ORIGIN}`,
  "bad-tile": "Publish to an empty place, from a ledger that has all entries",
};

export interface PublishFlags extends AuthorityFlags {
  readonly ledger: string;
  readonly stateDir: string;
  readonly origin?: string;
  readonly formerLog?: string;
  readonly policy?: string;
  readonly serviceCert?: string;
  readonly every?: number;
  readonly monitor?: ListenAddress;
  readonly json?: boolean;
}

/**
 * @throws {CliError} when the first or the last run fails. Also when a witness refuses in the last
 * run, or its quorum is missed.
 */
export async function publish(io: Io, target: string, flags: PublishFlags): Promise<void> {
  if (flags.monitor !== undefined && flags.every === undefined) throw usageError("--monitor needs --every");
  const policy = parsePolicy(flags.policy === undefined ? "quorum none" : await readPolicyText(flags.policy));
  for (const name of policy.unsupported ?? [])
    io.warnLine(`sealane: the witness ${name} is not asked, and does not count. Only Ed25519 keys can be checked.`);
  const timestamp = await authoritiesOf(flags);
  const { serviceCert, ledger, stateDir, origin, formerLog } = flags;
  const serviceCertificate = serviceCert === undefined ? undefined : () => readServicePem(serviceCert);
  const publisher = await openPublisher({ ledger, to: target, stateDir, origin, formerLog, serviceCertificate });
  let monitor: PublisherMonitor | undefined;
  try {
    monitor = await openMonitor(io, flags, policy);
    const report = reporter(io, publisher.key, flags, monitor);
    let round: Round | undefined;
    const runOnce = async (): Promise<void> => {
      round = await publisher.publish({ policy, timestamp }).catch((cause: unknown) => {
        const code = errorCode(cause) ?? "";
        monitor?.handleRun(code === "fork" || code === "cut-off" ? "contradicted" : "failed");
        throw ADVICE[code] === undefined ? cause : new CliError(`${sentenceOf(cause)} ${ADVICE[code]}`, { cause });
      });
      monitor?.handleRun(lacksTimestamp(round) ? "failed" : "done");
      await report(round);
    };
    await runOnce();
    if (flags.every !== undefined) await repeatEvery(io, flags.every, runOnce);
    if ([...(round?.answers.values() ?? [])].some(({ type }) => type === "refused"))
      throw new CliError("a witness has refused the checkpoint");
    if (round?.hasQuorum === false) throw new CliError("too few witnesses have cosigned the checkpoint");
    if (lacksTimestamp(round)) throw new CliError("the checkpoint is published, but it lacks a time stamp");
  } finally {
    monitor?.stop();
    await publisher.close();
  }
}

function lacksTimestamp(round: Round | undefined): boolean {
  return round?.timestamps?.some(({ type }) => type === "failed") === true;
}

async function openMonitor(io: Io, { monitor: listen }: PublishFlags, policy: WitnessPolicy) {
  if (listen === undefined) return undefined;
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
    monitor?.handleCheckpoint(size, round?.hasQuorum);
    for (const [name, asked] of answers) {
      monitor?.handleWitness(name, { type: asked.type, size });
      const said = repeats.get(name) ?? new Repeats(io);
      repeats.set(name, said);
      if (asked.type === "cosigned") said.handleSuccess();
      else said.warn(sentenceOf(new CliError(`the witness ${name} ${asked.reason}`)));
    }
    for (const [index, asked] of (round?.timestamps ?? []).entries()) {
      const said = repeats.get(` ${index}`) ?? new Repeats(io); // No witness has a space in its name.
      repeats.set(` ${index}`, said);
      if (asked.type !== "failed") said.handleSuccess();
      else said.warn(sentenceOf(new CliError(`the time-stamp authority ${asked.host} ${asked.reason}`)));
    }
    for (const warning of round?.warnings ?? []) io.warnLine(`sealane: ${sentenceOf(new CliError(warning))}`);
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
    timestamps: round.timestamps,
  };
}

function lineOf(round: Round | undefined): string {
  if (round === undefined) return "nothing to publish: the ledger has no committed entries yet";
  const names = [...round.answers].filter(([, { type }]) => type === "cosigned").map(([name]) => name);
  const hosts = round.timestamps?.flatMap(({ type, host }) => (type === "failed" ? [] : host)) ?? [];
  const stamped = hosts.length === 0 ? "" : `, time-stamped by ${hosts.join(", ")}`;
  const what = `up to entry ${round.size - 1}, cosigned by ${names.join(", ") || "no witness"}${stamped}`;
  return round.isPublished ? `published ${what}` : `held back for lack of a quorum: the checkpoint ${what}`;
}
