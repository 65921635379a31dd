/** Opens the place of a log's files that the user named: a directory, a bucket or a web server. */
import { createReadStream } from "node:fs";
import { rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { nodeDisk, unlessMissing, writeAtomically } from "@sealane/ledger/files";
import type { LogSource } from "@sealane/ledger/witness";
import { needsS3 } from "../backup/place.js";
import { CliError, EXIT_USAGE } from "../cli-error.js";
import { request } from "./bodies.js";
import { type PublishedPlace, readLogFile } from "./published-place.js";

export async function openLogPlace(target: string): Promise<PublishedPlace> {
  if (target.startsWith("s3:")) return (await import("./s3-log-place.js").catch(needsS3(target))).s3LogPlace(target);
  if (target.trim() === "" || /^[a-z]+:\/\//i.test(target))
    throw new CliError("the place must be a directory or s3://BUCKET/PREFIX", { exitCode: EXIT_USAGE });
  return {
    read: (path) => readLogFile(join(target, path), createReadStream(join(target, path))).catch(unlessMissing),
    async write(path, bytes) {
      await nodeDisk.makeDirectory(dirname(join(target, path)));
      await writeAtomically(join(target, path), bytes);
    },
    removeFolder: (path) => rm(join(target, path), { recursive: true, force: true }),
  };
}

export async function openLogSource(target: string): Promise<LogSource> {
  if (!/^https?:/.test(target)) return openLogPlace(target);
  if (!URL.canParse(target) || /[@?#]/.test(target))
    throw new CliError("expected an address without login or query, such as https://example.com/log", {
      exitCode: EXIT_USAGE,
    });
  return {
    async read(path) {
      const url = `${target.replace(/\/$/, "")}/${path}`;
      const { status, body } = await request(url);
      if (status === 200) return body;
      // A public bucket says 403 for a file that it does not have.
      if (status === 404 || status === 403) return undefined;
      throw new CliError(`${url} answers with HTTP ${status}`);
    },
  };
}
