/** Records the salted digest of a file, and saves its proof. */
import { stat } from "node:fs/promises";
import { unlessMissing } from "@sealane/ledger/files";
import { fromHex, hex, safeText } from "@sealane/wire";
import { CliError } from "../cli-error.js";
import { type ServiceOptions, withService } from "../commands/service-options.js";
import { nativeSuite, readInput } from "../inputs.js";
import type { Io } from "../io.js";
import { requireFree, writeNewFile } from "./new-file.js";
import { descriptionLines } from "./render.js";
import { BEGUN_BYTES_MAX, type Begun, parseBegun, SALT_BYTES, saltedDigest } from "./salt.js";

export interface FileFlags extends ServiceOptions {
  readonly key?: string;
  readonly out?: string;
}

/** It can be interrupted at any moment. The next run continues with the same salt. */
export async function proveFile(io: Io, path: string, flags: FileFlags): Promise<void> {
  const { out = `${path}.proof.json` } = flags;
  // No flag replaces the file, because it may have the only copy of a salt.
  const target = { out, force: undefined, mode: 0o600 };
  const begun = await begunIn(out);
  if (begun === undefined) await requireFree(target);
  const salt = begun?.salt ?? hex(nativeSuite.randomBytes(SALT_BYTES));
  const hmacSha256 = hex(await saltedDigest(path, fromHex(salt)));
  const key = flags.key ?? begun?.key ?? `file/${hmacSha256}`;
  if (begun !== undefined && (begun.hmacSha256 !== hmacSha256 || begun.key !== key))
    throw new CliError(`"${out}" has the salt for another file or key. Choose another file with --out`);

  const { proof, facts, verdict } = await withService(flags, async (client) => {
    if (begun === undefined) await writeNewFile(target, [lineOf({ salt, key, hmacSha256 })]);
    const { txId } = await client.put(key, { hmacSha256 });
    return client.proof(key, { at: txId });
  });
  if (facts.older !== undefined)
    throw new CliError("the service cannot prove writes yet. Upgrade all nodes, and then use another --out");
  if (new TextDecoder().decode(facts.change?.value) !== JSON.stringify({ hmacSha256 }))
    throw new CliError("the service has proven another value than the one that was written");
  await writeNewFile({ ...target, force: true }, [lineOf({ salt, proof: JSON.parse(proof) })]);
  const kept = `written to ${safeText(out)}. Keep it with the file, because nothing else has the salt`;
  await io.printLine([...descriptionLines(verdict), kept].join("\n"));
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
