/** A backup from any node continues the one in its place, and has the whole ledger. */
import { ok, rejects } from "node:assert";
import { verifyLedger } from "@sealane/ledger";
import { backupContents } from "@sealane/ledger/backup";
import { verify } from "@sealane/verify";
import { fieldsOf, parseTxId } from "@sealane/wire";
import { MAP } from "../app.js";
import type { Mark } from "../model.js";
import { DEED, type Service } from "../service.js";
import { Refusal, type Shell } from "../world.js";
import { provenRow, rowOf, same } from "./evidence.js";
import { type Asked, type Check, isoOf } from "./promise.js";

const PROMISE = "backup";

export function backup(service: Service): Check {
  const { model, world } = service;
  let mark: Mark | undefined;

  async function check({ node }: Asked): Promise<void> {
    await service.catchUp(node);
    if (mark !== undefined && model.isRefused(PROMISE, mark)) {
      await rejects(world.backUp(node), Refusal, "the backup has changes that are lost");
      world.changeBackup();
    }
    await world.backUp(node);
    mark = model.mark;
  }

  return {
    check,
    copy: check,
    async finish() {
      const { ledger, snapshots } = backupContents(world.backup);
      const result = await verifyLedger(ledger, {
        suite: world.suite,
        serviceCertificate: world.certificate,
        snapshots,
      });
      ok(result.ok, result.ok ? "" : result.message);
      same("the first entry of the backup", result.firstSeqno, 1);
      const { seqno } = parseTxId(model.mark.change?.txId ?? "");
      ok((result.lastSigned?.seqno ?? 0) > seqno, `the backup lacks entry ${seqno}`);
      if (world.shell !== undefined) await askBackup(service, world.shell);
    },
  };
}

/** The commands answer from the backup and its secrets alone. */
async function askBackup({ model, random, world }: Service, shell: Shell): Promise<void> {
  const reading = ["--ledger", shell.backup, "--secrets", await shell.secrets(), "--map", MAP];
  const { lines } = await shell.verdict("history", DEED, ...reading);
  same(
    "the history in the backup",
    lines.map(fieldsOf).map(({ txId, value }) => ({ txId, value })),
    model.changesOf("history", DEED).map(({ txId, values }) => ({ txId, value: values.get(DEED) })),
  );

  const provable = model.changes("proofs").filter(({ time }) => time !== undefined);
  const change = random.pick(provable);
  const key = random.pick([...change.values.keys()]);
  // The command also prints a proof with limits, and then fails.
  const { proof, hasPassed } = await shell.run("proof", "get", key, "--at", change.txId, ...reading).then(
    (printed) => ({ proof: printed, hasPassed: true }),
    (error: unknown) => {
      const { stdout } = fieldsOf(error);
      if (typeof stdout !== "string" || stdout === "") throw error;
      return { proof: stdout, hasPassed: false };
    },
  );
  const verdict = await verify(proof, { serviceCertificate: world.certificate, kinds: ["proof"] });
  if (verdict.error !== undefined) throw verdict.error;
  ok(!hasPassed || verdict.result === "proven", "`proof get` has passed a proof with limits");
  same("the proof from the backup", verdict.facts.change && provenRow(verdict.facts.change), rowOf(change, key));

  const period = ["--from", isoOf(provable[0]?.time), "--to", isoOf((provable.at(-1)?.time ?? 0) + 1)];
  const exported = await shell.verdict("proof", "export", ...period, "--out", shell.newPath(), ...reading);
  const count = provable.reduce((sum, { values }) => sum + values.size, 0);
  same("the changes in the export from the backup", fieldsOf(exported.lines[0]).changes, count);
}
