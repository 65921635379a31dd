/** Recovers the ledger secrets and writes them to a new file. It never prints a secret. */
import { nativeKeyWrapping } from "@sealane/crypto/native";
import { LedgerError } from "@sealane/ledger";
import { type RecoveredSecrets, readRecovery, recoverSecrets } from "@sealane/ledger/recovery";
import { openLedgerFiles } from "@sealane/operate/store";
import { equalBytes, hex } from "@sealane/wire";
import { CliError } from "../cli-error.js";
import { nativeSuite, readPrivateEncryptionKey } from "../inputs.js";
import type { Io } from "../io.js";
import { writeNewFile } from "../proof/new-file.js";

export interface RecoverFlags {
  readonly encryptionKey: readonly string[];
  readonly out: string;
}

export interface OpenedBackup extends RecoveredSecrets {
  /** Set if later secrets may be missing. */
  readonly damage: string | undefined;
  /** The service certificates (PEM) that the entries name, in order. Nothing has verified them. */
  readonly services: readonly string[];
}

/**
 * Opens a ledger with the private keys of its members. The secrets stay in memory.
 * @param flag - The flag that has named the keys.
 * @throws {CliError}
 */
export async function openWithKeys(
  io: Io,
  place: string,
  paths: readonly string[],
  flag: string,
): Promise<OpenedBackup> {
  const keys = new Map<string, Uint8Array>();
  const shares: Uint8Array[] = [];
  try {
    // A wrong file shows before the whole ledger is read.
    for (const path of new Set(paths)) keys.set(path, await readPrivateEncryptionKey(path));
    const { ledger, snapshots } = await openLedgerFiles(place);
    let damage: string | undefined;
    const records = await readRecovery(ledger, nativeSuite, snapshots, (entry, { message }) => {
      damage = `the ledger cannot be read from entry ${entry} on`;
      // The key of a later member fits no earlier share, and that error must not hide this one.
      io.warnLine(`entry ${entry} is unreadable, so only the members from before it count: ${message}`);
    });
    const encrypted = [...records.shares.encryptedShares.values()];
    for (const [path, key] of keys) shares.push(shareOf(path, key, encrypted));
    const distinct = shares.filter((share, index) => shares.findIndex((each) => equalBytes(each, share)) === index);
    return { ...recoverSecrets(nativeSuite, records, distinct), damage, services: records.services ?? [] };
  } catch (cause) {
    if (!(cause instanceof LedgerError) || cause.code !== "bad-share") throw cause;
    throw new CliError(`${cause.message}. Add the ${flag} of more members`, { cause });
  } finally {
    for (const secret of [...keys.values(), ...shares]) nativeSuite.wipe(secret);
  }
}

/** @throws {CliError} when not all secrets can be recovered, or when the file `out` exists. */
export async function recover(io: Io, directory: string, flags: RecoverFlags): Promise<void> {
  const { secrets, openFrom, damage } = await openWithKeys(io, directory, flags.encryptionKey, "--encryption-key");
  const text = JSON.stringify(secrets.map(({ from, key }) => ({ from_seqno: from, key: hex(key) })));
  // Nobody may take a part for all secrets, and a run after the repair needs the name.
  const out = damage === undefined ? flags.out : `${flags.out}.incomplete`;
  await writeNewFile({ out, force: undefined, mode: 0o600 }, [`${text}\n`]);
  const what = secrets.length === 1 ? "1 ledger secret" : `${secrets.length} ledger secrets`;
  const rights =
    process.platform === "win32" ? "This file has the rights of its folder" : "Only you can read this file";
  const written = `${damage === undefined ? "" : "incomplete: "}${what} written`;
  await io.printLine(`${written} to ${out}. ${rights}; anyone who has it can read the ledger`);
  if (openFrom !== undefined) {
    io.warnLine(
      `entries before ${openFrom} stay encrypted, because the records of their secrets were archived. Run the command on the archive too`,
    );
  }
  if (damage !== undefined)
    throw new CliError(
      `${damage}, so ${out} may lack later secrets. It serves a restore with a --to before that entry`,
    );
}

function shareOf(path: string, key: Uint8Array, encrypted: readonly Uint8Array[]): Uint8Array {
  for (const share of encrypted) {
    const opened = nativeKeyWrapping.unwrap(key, share);
    if (opened !== undefined) return opened;
  }
  throw new CliError(
    `"${path}" decrypts no share of this ledger. Use its recovery file, or the private encryption key of one of its members`,
  );
}
