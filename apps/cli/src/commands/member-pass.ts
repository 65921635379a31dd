/** `sealane member pass`: signs a pass that lets its holder look into a service with users. */
import { type Command, Option } from "commander";
import { duration } from "../durations.js";
import { addSigningOptions, signerIn, type VoteOptions } from "../governance/vote-options.js";
import type { Io } from "../io.js";
import { addCommand } from "./command.js";
import { addMemberOptions, serviceCertOption } from "./service-options.js";

const HOUR_MS = 3_600_000;
/** Nodes refuse a pass that lasts longer. */
const PASS_MS_MAX = 7 * 24 * HOUR_MS;

export function addPass(member: Command, io: Io): void {
  const command = addCommand(member, "pass", {
    summary: "print a pass to look into a service that has users",
    description:
      "Print a pass. Anyone who has it may look into the service as this member, until it ends. It cannot vote. Give its file to " +
      "--member-pass, or send it as the header member-pass.",
    example: "member pass --for 8h --service-cert service.pem --member-key alice.pem",
  })
    .addOption(serviceCertOption("the service certificate").makeOptionMandatory())
    .addOption(
      new Option("--for <duration>", "how long it lasts")
        .argParser(duration(60_000, PASS_MS_MAX))
        .default(HOUR_MS, "1h"),
    );
  addSigningOptions(addMemberOptions(command)).action(async (options: VoteOptions & { readonly for: number }) => {
    const { nativeSuite, readCertificate } = await import("../inputs.js");
    const { certificate } = await readCertificate(nativeSuite, options.serviceCert, "the service certificate");
    const { printPass } = await import("../governance/pass.js");
    await printPass(io, signerIn(options), certificate);
  });
}
