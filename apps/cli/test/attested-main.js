/** The command on a made-up processor, whose root it trusts. `MACHINE` has its options as JSON. */
import { madeUpAmd } from "@sealane/attestation/testing";
import { processIo } from "../dist/io.js";
import { runProcess } from "../dist/process.js";

const { verifyQuote, machine } = madeUpAmd();
const { files } = machine(JSON.parse(process.env.MACHINE ?? "{}"));

await runProcess({ ...processIo(), attestation: { verifyQuote, files } });
