/** Builds a receipt from a ledger directory and prints it. */
import { type BuiltReceipt, buildReceipt, LedgerError } from "@sealane/ledger";
import { notedByNode } from "@sealane/operate/internal";
import { openLedgerFiles } from "@sealane/operate/store";
import { base64, formatTxId, type Seqno, seqno, type TxId } from "@sealane/wire";
import { CliError } from "../cli-error.js";
import type { ServiceOptions } from "../connection.js";
import { nativeSuite, readClaims } from "../inputs.js";
import type { Io } from "../io.js";
import { readLedgerSecrets } from "../ledger/secrets.js";

export interface GetReceiptFlags {
  readonly cose?: boolean;
  readonly consistency?: boolean;
  readonly to?: TxId;
  readonly secrets?: string;
  readonly claims?: string;
  readonly committed?: boolean;
  readonly serviceCert?: string;
  readonly timeout: number;
  readonly demand?: ServiceOptions["demand"];
}

/** @throws {CliError} when something is missing. */
export async function getReceipt(io: Io, directory: string, txId: TxId, flags: GetReceiptFlags): Promise<void> {
  const { ledger: source } = await openLedgerFiles(directory);
  const secrets = flags.secrets === undefined ? undefined : await readLedgerSecrets(flags.secrets);
  const claims = await readClaims(flags.claims);
  const committed = flags.committed === true ? txId.seqno : await committedByNode(directory);
  const receipt = await build(source, txId, {
    suite: nativeSuite,
    ...(secrets && { secrets }),
    ...(claims && { claims }),
    ...(committed !== undefined && { committed }),
  });
  if (flags.cose !== true) await io.printLine(JSON.stringify(receipt.json));
  else if (receipt.cose !== undefined) await io.printLine(base64(receipt.cose));
  else {
    const why = `This ledger has no COSE receipt of transaction ${formatTxId(txId)}`;
    throw new CliError(`${why}. Ask a running node for it, or run the command without --cose`);
  }
}

async function build(...args: Parameters<typeof buildReceipt>): Promise<BuiltReceipt> {
  try {
    return await buildReceipt(...args);
  } catch (cause) {
    if (!(cause instanceof LedgerError)) throw cause;
    const hint = HINTS[cause.code];
    if (hint === undefined) throw cause;
    throw new CliError(`${cause.message.replace(/\.$/, "")}. ${hint}`, { cause });
  }
}

const HINTS: Readonly<Record<string, string>> = {
  "not-committed": "If a node said that it is committed, add --committed",
  "not-signed": "Try again in a moment",
  "no-secret": "Give them with --secrets. `sealane ledger recover-secrets` makes the file",
  "bad-tag": "The entry was changed, or --secrets is from another ledger",
};

/** The last seqno that a node knows to be committed, from its data directory. */
async function committedByNode(directory: string): Promise<Seqno | undefined> {
  const stored = await notedByNode(directory).catch(() => 0); // It may be another kind of directory.
  return stored > 0 ? seqno(stored) : undefined;
}
