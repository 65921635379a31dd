/** Chooses the store for a location, and loads the S3 client only for a bucket. */
import type { FileStore } from "@sealane/ledger/backup";
import { type Disk, directoryStore } from "@sealane/ledger/files";
import type { LogSource } from "@sealane/ledger/witness";
import { errorCode } from "@sealane/wire";
import { OperateError } from "../errors.js";
import { httpStore, NOT_OWN } from "./http-store.js";
import { logPlace } from "./log-place.js";

/** The versions that the tests use. */
const S3_PACKAGES = "@aws-sdk/client-s3@3.1203.0 @aws-sdk/lib-storage@3.1203.0";

/** A directory, `s3://BUCKET/PREFIX`, an HTTP address, or a store that is open already. */
export type StoreLocation = string | FileStore;

/**
 * Opens a store without reading from it. A web server can only `read`.
 * @throws {OperateError} `bad-option`, `s3-not-installed`.
 * @example
 * const store = await openStore("s3://backups/deeds");
 */
export async function openStore(location: StoreLocation): Promise<FileStore> {
  return typeof location === "string" && /^https?:/.test(location) ? httpStore(location) : openOwnStore(location);
}

/** Opens a published log for readers such as `buildWitnessProof`. */
export async function openLogSource(location: StoreLocation): Promise<LogSource> {
  return logPlace(await openStore(location));
}

/** Opens a store that can also list and write. */
export async function openOwnStore(location: StoreLocation, disk?: Disk): Promise<FileStore> {
  if (typeof location !== "string") return location;
  if (!location.startsWith("s3:")) {
    if (location.trim() === "" || /^[a-z][a-z0-9]*:\/\//i.test(location)) throw new OperateError("bad-option", NOT_OWN);
    return directoryStore(location, disk);
  }
  const { s3Store } = await import("./s3-store.js").catch((cause: unknown) => {
    if (!/^(ERR_)?MODULE_NOT_FOUND$/.test(errorCode(cause) ?? "")) throw cause;
    const advice = `Run "npm install ${S3_PACKAGES}" where you installed Sealane, with -g if you did so then`;
    throw new OperateError("s3-not-installed", `${location} needs the S3 client, which is optional. ${advice}`, {
      cause,
    });
  });
  return s3Store(location);
}
