/** Records the salted digest of a file, and saves its proof. */
import { stat } from "node:fs/promises";
import { unlessMissing } from "@sealane/ledger/files";
import { visibleText } from "@sealane/verify/parts";
import { fromHex, hex, safeText } from "@sealane/wire";
import { CliError } from "../cli-error.js";
import { withRecords } from "../commands/records.js";
import type { ServiceOptions } from "../commands/service-options.js";
import { nativeSuite, readInput } from "../inputs.js";
import type { Io } from "../io.js";
import { explainCallers } from "./callers.js";
import { requireWhole } from "./get.js";
import { requireFree, writeNewFile } from "./new-file.js";
import type { RecordFlags } from "./record-options.js";
import { descriptionLines, descriptionOf } from "./render.js";
import { BEGUN_BYTES_MAX, type Begun, parseBegun, SALT_BYTES, saltedDigest } from "./salt.js";
import { openWitnessing, witnessFile } from "./witnessing.js";

export interface FileFlags extends ServiceOptions {
  readonly key?: string;
  readonly out?: string;
}

/** It can be interrupted at any moment. The next run continues with the same salt. */
export async function proveFile(io: Io, path: string, flags: FileFlags, more: RecordFlags): Promise<void> {
  const { out = `${path}.proof.json` } = flags;
  // No flag replaces the file, because it may have the only copy of a salt.
  const target = { out, force: undefined, mode: 0o600 };
  const begun = await begunIn(out);
  if (begun === undefined) await requireFree(target);
  const witnessing = await openWitnessing(more.witnesses);
  const salt = begun?.salt ?? hex(nativeSuite.randomBytes(SALT_BYTES));
  const hmacSha256 = hex(await saltedDigest(path, fromHex(salt)));
  const key = flags.key ?? begun?.key ?? `file/${hmacSha256}`;
  if (begun !== undefined && (begun.hmacSha256 !== hmacSha256 || begun.key !== key))
    throw new CliError(`"${out}" has the salt for another file or key. Choose another file with --out`);

  const { proof, facts, verdict } = await withRecords(flags, async (client) => {
    if (begun === undefined) await writeNewFile(target, [lineOf({ salt, key, hmacSha256 })]);
    const { txId } = await client.put(key, { hmacSha256 });
    const proven = client.proof(key, { at: txId, record: more.record, callers: more.callers });
    return more.callers ? proven.catch(explainCallers) : proven;
  });
  if (facts.older !== undefined)
    throw new CliError("the service cannot prove writes yet. Upgrade all nodes, and then use another --out");
  if (new TextDecoder().decode(facts.change?.value) !== JSON.stringify({ hmacSha256 }))
    throw new CliError("the service has proven another value than the one that was written");
  // A proof with its caller is a bundle already, which has a place for the salt.
  const json = facts.callers === undefined ? { salt, proof: JSON.parse(proof) } : { ...JSON.parse(proof), salt };
  await writeNewFile({ ...target, force: true }, [lineOf(json)]);
  const description = descriptionOf(
    witnessing === undefined
      ? verdict
      : await witnessFile(io, target, target, witnessing, (own) => saltedDigest(path, own)),
  );
  const kept = `written to ${visibleText(out)}. Keep it with the file, because nothing else has the salt`;
  await io.printLine([...descriptionLines(description), kept].join("\n"));
  requireWhole(description);
}

/** What an interrupted run has left. */
async function begunIn(out: string): Promise<Begun | undefined> {
  const found = await stat(out).catch(unlessMissing);
  if (found?.isFile() !== true || found.size > BEGUN_BYTES_MAX) return undefined;
  return readInput(out, "the proof", parseBegun);
}

function lineOf(json: object): string {
  return `${safeText(JSON.stringify(json))}\n`;
}
