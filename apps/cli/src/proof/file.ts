/** Records the salted digest of a file, and saves its proof. */
import { stat } from "node:fs/promises";
import { unlessMissing } from "@sealane/ledger/files";
import { describeProof } from "@sealane/receipt/audit";
import { hex, safeText } from "@sealane/wire";
import { CliError } from "../cli-error.js";
import type { ServiceOptions } from "../commands/service-options.js";
import { withProofs } from "../commands/subject.js";
import { nativeSuite, readInput } from "../inputs.js";
import type { Io } from "../io.js";
import { requireFree, writeNewFile } from "./new-file.js";
import { descriptionLines } from "./render.js";
import { parseSalted, SALT_BYTES, type Salted, saltedDigest } from "./salted.js";

export interface FileFlags extends ServiceOptions {
  readonly key?: string;
  readonly out?: string;
}

/** A file with only a salt, a key and a digest is smaller. */
const BEGUN_BYTES_MAX = 4_096;

/** It can be interrupted at any moment. The next run continues with the same salt. */
export async function proveFile(io: Io, path: string, flags: FileFlags): Promise<void> {
  const { out = `${path}.proof.json` } = flags;
  // No flag replaces the file, because it may have the only copy of a salt.
  const target = { out, force: undefined, mode: 0o600 };
  const begun = await begunIn(out);
  if (begun === undefined) await requireFree(target);
  const salt = begun?.salt ?? hex(nativeSuite.randomBytes(SALT_BYTES));
  const hmacSha256 = await saltedDigest(path, salt);
  const key = flags.key ?? begun?.key ?? `file/${hmacSha256}`;
  if (begun !== undefined && (begun.hmacSha256 !== hmacSha256 || begun.key !== key))
    throw new CliError(`"${out}" has the salt for another file or key. Choose another file with --out`);

  const { proof, facts } = await withProofs(flags, async (proofs, client) => {
    if (begun === undefined) await writeNewFile(target, [lineOf({ salt, key, hmacSha256 })]);
    const { txId } = await client.put(key, { hmacSha256 });
    return proofs.proof(key, { at: txId });
  });
  if (facts.older !== undefined)
    throw new CliError("the service cannot prove writes yet. Upgrade all nodes, and then use another --out");
  requireRecords(facts.change?.value, hmacSha256, path);
  await writeNewFile({ ...target, force: true }, [lineOf({ salt, proof: JSON.parse(proof) })]);
  const kept = `written to ${safeText(out)}. Keep it with the file, because nothing else has the salt`;
  await io.printLine([...descriptionLines(describeProof(facts)), kept].join("\n"));
}

/** @throws {CliError} unless the proven value has this digest. */
export function requireRecords(value: Uint8Array | undefined, hmacSha256: string, path: string): void {
  if (new TextDecoder().decode(value) !== JSON.stringify({ hmacSha256 }))
    throw new CliError(`"${path}" is not the file that the proof shows. One changed byte is enough for that`);
}

/** What an interrupted run has left. */
async function begunIn(out: string): Promise<Exclude<Salted, { proof: object }> | undefined> {
  const found = await stat(out).catch(unlessMissing);
  if (found?.isFile() !== true || found.size > BEGUN_BYTES_MAX) return undefined;
  const salted = await readInput(out, "the proof", parseSalted);
  return salted?.proof === undefined ? salted : undefined;
}

function lineOf(salted: Salted): string {
  return `${safeText(JSON.stringify(salted))}\n`;
}
