/**
 * Every file that an auditor has kept says today what it said on its day. The auditor has only
 * today's certificate, and a node or the backup.
 */
import { rejects } from "node:assert";
import { Auditor, Proofs, type RecordsClient } from "@sealane/client";
import { auditFileStart } from "@sealane/receipt/audit";
import { type KeyHistory, type Valid, verify } from "@sealane/verify";
import { DATA_START } from "@sealane/verify/parts";
import { fromUtf8, parseTxId } from "@sealane/wire";
import type { Mark } from "../model.js";
import { DEED, KEYS, type Service } from "../service.js";
import type { Shell } from "../world.js";
import { exportOf, provenRow, same } from "./evidence.js";
import { anyPeriod } from "./exports.js";
import { type Asked, type Check, historyOf } from "./promise.js";

const PROMISE = "kept files";
const KINDS = ["audit-file", "proof", "receipt"] as const;
type Kind = (typeof KINDS)[number];
/** Each kept file is checked after every later step, so not every step adds one. */
const KEEPING_CHANCE = 0.3;

interface File {
  readonly kind: Kind;
  readonly content: string;
  /** The part that has the signed root. */
  readonly signed: string;
  /** Where a proof or an export came from. */
  readonly endpoint: string;
}

interface KeptFile extends File {
  readonly about: string;
  readonly mark: Mark;
  /** Like `mark`, but its change is the newest one that the file's root covers. */
  readonly rooted: Mark;
  /** The verdict on its day. */
  readonly said: ReturnType<typeof summaryOf>;
}

export function keptFiles(service: Service): Check {
  const { crypto, model, random, world } = service;
  const files: KeptFile[] = [];

  async function judge(content: string, history: KeyHistory = {}): Promise<Valid<Kind>> {
    const verdict = await verify(content, { ...history, crypto, serviceCertificate: world.certificate, kinds: KINDS });
    if (verdict.error !== undefined) throw verdict.error;
    return verdict;
  }

  async function obtain(client: RecordsClient, kind: Kind): Promise<File> {
    if (kind === "audit-file") {
      const { file, lastPage } = await exportOf(client, crypto, anyPeriod(service));
      return { kind, content: file, signed: lastPage, endpoint: "/changes" };
    }
    const { endpoint } = historyOf(random.pick([DEED, ...KEYS]));
    const content =
      kind === "proof"
        ? (await client.proof({ endpoint }, { crypto })).proof
        : fromUtf8((await client.receipt(model.mark.change?.txId ?? "", { crypto })).receipt);
    return { kind, content, signed: content, endpoint };
  }

  async function confirm(client: RecordsClient, { kind, content, signed, endpoint }: File): Promise<Valid<Kind>> {
    if (kind !== "receipt")
      return new Proofs(client, { crypto }).confirm(signed, (history) => judge(content, history), { endpoint });
    const { consistency } = await new Auditor(client, { crypto }).confirm(content);
    return judge(content, { consistency });
  }

  /** A proof of a current value also says that the key had no change in the time that is lost. */
  function isInDoubt({ kind, mark }: KeptFile): boolean {
    return kind === "proof" && model.isRefused(PROMISE, mark);
  }

  async function checkWithNode(client: RecordsClient, file: KeptFile): Promise<void> {
    const { about, mark, rooted, said } = file;
    if (model.isRefused(PROMISE, rooted))
      return rejects(confirm(client, file), { name: "ContradictionError" }, `${about} shows what is lost`);
    const verdict = await confirm(client, file);
    same(about, summaryOf(verdict), isInDoubt(file) ? { ...said, result: "limited" } : said);
    if (verdict.kind === "receipt") return;
    const hasFormerKey = model.events(PROMISE, "confirmed", mark).length > 0;
    same(`the standing of ${about}`, verdict.facts.standing, hasFormerKey ? "confirmed" : "current");
  }

  /** @param source - The flags that name a node or a ledger. */
  async function checkWithCommand(shell: Shell, file: KeptFile, source: readonly string[]): Promise<void> {
    const { kind, content, about, rooted, said } = file;
    // The command refuses a file without a known viewer.
    const [viewer] = auditFileStart("").split(`\n${DATA_START}\n`);
    const path = await shell.save(kind === "audit-file" ? `${viewer}${content.slice(content.indexOf("\n"))}` : content);
    const args = ["verify", path, ...(kind === "receipt" ? source.slice(0, 2) : source)];
    const fails = model.isRefused(PROMISE, rooted) || said.result !== "proven" || isInDoubt(file);
    same(`the exit code for ${about}`, (await shell.verdict(...args)).exitCode, fails ? 1 : 0);
  }

  async function look({ client }: Asked): Promise<void> {
    const file = await obtain(client, KINDS[files.length % KINDS.length] ?? "proof");
    const { mark } = model;
    const about = `the ${file.kind} that was kept after ${mark.change?.txId}`;
    const verdict = await judge(file.content);
    const end = verdict.kind === "receipt" ? Number.POSITIVE_INFINITY : verdict.facts.rootTxId.seqno;
    const change = model.changes("reads").findLast(({ txId }) => parseTxId(txId).seqno < end);
    files.push({ ...file, about, mark, rooted: { ...mark, change }, said: summaryOf(verdict) });
  }

  return {
    look,
    async check(asked) {
      if (files.length === 0 || random.chance(KEEPING_CHANCE)) await look(asked);
      for (const file of files) await checkWithNode(asked.client, file);

      const { shell } = world;
      if (shell === undefined) return;
      const file = random.pick(files);
      const asking = ["--endpoint", file.endpoint, "--user-api-key", shell.keyOf(random.pick(service.users))];
      await checkWithCommand(shell, file, ["--with", shell.urlOf(asked.node), ...asking]);
    },
    async finish() {
      const { shell } = world;
      if (shell === undefined) return;
      const source = ["--with", shell.backup, "--secrets", await shell.secrets()];
      for (const file of files) await checkWithCommand(shell, file, source);
    },
  };
}

function summaryOf(verdict: Valid<Kind>): { readonly result: string; readonly shows: unknown } {
  if (verdict.kind === "receipt") return { result: verdict.result, shows: verdict.facts.leaf };
  // A file of 0.3.0 cannot always say that it spans no recovery. Today's nodes add that.
  const result = verdict.facts.recoveries === undefined ? "proven" : verdict.result;
  if (verdict.kind === "audit-file") return { result, shows: verdict.facts.changes };
  const { change, older } = verdict.facts;
  return { result, shows: change === undefined ? older : provenRow(change) };
}
