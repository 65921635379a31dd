/** Prints what a member signs on another machine. */
import { hex } from "@sealane/wire";
import type { Io } from "../io.js";

/** Only the digest goes to stdout, so that a script can pass it on. */
export async function printDigest(
  io: Io,
  { digest, hash }: { readonly digest: Uint8Array; readonly hash: string },
  member: string | undefined,
  signedAtMs: number,
): Promise<void> {
  await io.printLine(hex(digest));
  io.warnLine(
    `sealane: sign this ${hash} digest with the key of ${member}, and store the signature in a file. Then run the same command ` +
      `with --signature FILE --signed-at ${new Date(signedAtMs).toISOString()} instead of --digest.`,
  );
}
