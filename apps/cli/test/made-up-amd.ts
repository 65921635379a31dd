/** Runs commands in this process, with a made-up root in place of AMD's. */
import { madeUpAmd } from "@sealane/attestation/testing";
import { run } from "../src/cli.js";
import { type Ended, FakeIo } from "./fake-io.js";

export const amd = madeUpAmd();
const attestation = { verifyQuote: amd.verifyQuote, files: amd.machine().files };

export async function commandOnMadeUpAmd(args: readonly string[], env = {}): Promise<Ended> {
  const io = Object.assign(new FakeIo(), { attestation, env });
  const code = await run(args, io);
  return { code, out: io.out, err: io.err.map((line) => `${line}\n`).join("") };
}
