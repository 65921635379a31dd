/** Opens the place of a backup that the user named: a directory, or `s3://BUCKET/PREFIX`. */
import { type BackupContents, type BackupPlace, backupContents } from "@sealane/ledger/backup";
import { backupDirectory } from "@sealane/ledger/files";
import { CliError, errorCode } from "../cli-error.js";

/**
 * The versions that the tests use. The date also holds back the packages that they depend on, whose
 * later versions may need a newer Node.js.
 */
const S3_PACKAGES = "--before=2026-12-18 @aws-sdk/client-s3@3.1193.0 @aws-sdk/lib-storage@3.1193.0";

/** @throws {CliError} for an invalid address, or when the S3 client is needed but not installed. */
export async function openPlace(target: string): Promise<BackupPlace> {
  if (!target.startsWith("s3:")) return backupDirectory(target);
  const { s3Place } = await import("./s3-place.js").catch(needsS3(target));
  return s3Place(target);
}

/** For `catch` after the import of a module that uses the S3 client. */
export function needsS3(target: string): (cause: unknown) => never {
  return (cause) => {
    if (errorCode(cause) !== "ERR_MODULE_NOT_FOUND") throw cause;
    throw new CliError(
      `${target} needs the S3 client, which is optional. Run "npm install ${S3_PACKAGES}" where you installed Sealane, with -g if you did so then`,
      { cause },
    );
  };
}

/** Opens a backup to read it. @returns undefined if there is none. */
export async function openBackup(target: string): Promise<BackupContents | undefined> {
  const place = await openPlace(target);
  const files = await place.files();
  return files.some(({ name }) => name.startsWith("checkpoint_")) ? backupContents(place) : undefined;
}
