/** The command on a made-up processor, whose root it trusts. `MACHINE` has its options as JSON. */
import { madeUpAmd } from "@sealane/attestation/testing";
import { run } from "../dist/cli.js";
import { processIo } from "../dist/io.js";

const { verifyQuote, machine } = madeUpAmd();
const { files } = machine(JSON.parse(process.env.MACHINE ?? "{}"));

process.exitCode = await run(process.argv.slice(2), { ...processIo(), attestation: { verifyQuote, files } });
process.stdout.write("", () => process.exit());
