/** `sealane attestation`: what the nodes of an attested service may run, and its recovery. */
import { Argument, type Command } from "commander";
import { CliError, usageError } from "../cli-error.js";
import { addVote } from "../governance/cast-vote.js";
import { EXAMPLE_FLAGS } from "../governance/vote-options.js";
import type { Io } from "../io.js";
import { nodeUrl, paths } from "../values.js";
import { addCommand, onDemand } from "./command.js";
import {
  addMemberOptions,
  addServiceOptions,
  type ServiceOptions,
  serviceCertOption,
  timeoutOption,
  withService,
} from "./service-options.js";

type Verb = "allow" | "disallow";
type Kind = (typeof KINDS)[number];

const KINDS = ["measurement", "host-data", "firmware", "without", "returns"] as const;

export function addAttestation(program: Command, io: Io): void {
  const group = addCommand(program, "attestation", {
    summary: "show or vote on what attested nodes may run",
    description:
      "Show what the nodes of an attested service may run, vote to change it, or help to recover the service.",
    example: "attestation show --service-cert service.pem",
  });

  const show = addCommand(group, "show", {
    summary: "show what members allow, and what the nodes run",
    description:
      "Show what the members allow, and what the nodes run. With --attested, also show whether the node that answers has made the service key.",
    example: "attestation show --service-cert service.pem",
  }).option("--json", "print both as one JSON line");
  addServiceOptions(show).action(async (options: ServiceOptions) => {
    const { attestationOf, makerOfKey, NOT_ATTESTED, stateLines, withRemedies } = await import(
      "../attestation/rules.js"
    );
    await withService(options, async (client, service) => {
      const state = await attestationOf(client);
      const keyMadeIn = options.demand === undefined ? undefined : await makerOfKey(client, service);
      if (state === undefined) throw new CliError(NOT_ATTESTED);
      const shown = await withRemedies(client, state);
      if (options.json === true) await io.printLine(JSON.stringify({ ...shown, keyMadeIn }));
      else for (const line of stateLines(shown, keyMadeIn)) await io.printLine(line);
    });
  });

  const allow = addCommand(group, "allow", {
    summary: "vote to allow a value",
    description:
      "Vote to let in nodes with a measurement, with host data or without a remedy, to set the lowest firmware level of a kind of processor, or to let a " +
      "node that has stopped return to its place without a vote.",
    example: `attestation allow measurement 5f…a0 ${EXAMPLE_FLAGS}`,
  });
  addRule(io, allow, "allow");
  const disallow = addCommand(group, "disallow", {
    summary: "vote to withdraw a value",
    description:
      "Vote to withdraw what was allowed, or to refuse nodes without one of AMD's remedies. Nodes that take part already stay until they stop. " +
      "--preview names the nodes that could not return.",
    example: `attestation disallow measurement 5f…a0 ${EXAMPLE_FLAGS}`,
  });
  addRule(io, disallow, "disallow");

  const give = addCommand(group, "give-share", {
    summary: "give your share to a node that recovers the service",
    description:
      "Give your share of the ledger secrets to a node that `sealane recover` or `sealane restore` has started. The command first checks " +
      "the node's quote against your own values, and shows the ledger's last transaction, rules and members. The share goes only to the key in that quote. " +
      "It needs --root or --contains, so that an old ledger gets no share.",
    example:
      "attestation give-share --url https://10.0.0.1:8001 --attested policy.json \\\n" +
      "      --service-cert service.pem --contains receipt.json \\\n" +
      "      --member-key alice.pem --encryption-key alice.enc.pem",
  })
    .requiredOption("--url <url>", "the address of that node", nodeUrl)
    .addOption(serviceCertOption("your own copy of the certificate that the service had, in PEM").makeOptionMandatory())
    .requiredOption("--attested <file>", "what you accept that node to run, as JSON")
    .option("--encryption-key <file>", "your private encryption key")
    .option("--preview", "only show the ledger that the node would recover; this needs no key")
    .option(
      "--contains <receipt>",
      "give no share unless the ledger contains this receipt, proof or report; repeat it for several",
      paths,
    )
    .option("--root <hex>", "give no share unless the ledger has this root, which --preview shows")
    .addOption(timeoutOption("give up on a request after this time"));
  addMemberOptions(give).action(onDemand(io, async () => (await import("../attestation/give-share.js")).giveShare));
}

function addRule(io: Io, command: Command, type: Verb): void {
  const [source, firmware] = type === "allow" ? ["quote verify", "CPUID:TCB"] : ["attestation show", "CPUID"];
  const valueText = `hex as \`sealane ${source}\` prints it; ${firmware} for firmware; a remedy for without; nothing for returns`;
  command.addArgument(new Argument("<what>", "the kind of rule").choices(KINDS)).argument("[value]", valueText);
  addVote(io, command, (kind: Kind, value?: string) => {
    const rule = ruleOf(type, kind, value);
    return {
      action: async () => ({ type, rule }),
      outcome: () => "the rules have changed. `sealane attestation show` lists them",
    };
  });
}

/** @throws {CliError} unless the value fits the kind. */
function ruleOf(type: Verb, kind: Kind, value = ""): string {
  const forms: Record<Kind, readonly [form: RegExp, expected: string]> = {
    measurement: [/^[0-9a-f]{96}$/, "96 hex digits"],
    "host-data": [/^[0-9a-f]{64}$/, "64 hex digits"],
    firmware:
      type === "allow"
        ? [/^[0-9a-f]{8}:[0-9a-f]{16}$/, "CPUID:TCB, such as 00a10f11:541700000000000a"]
        : [/^[0-9a-f]{8}$/, "a CPUID, such as 00a10f11"],
    without: [
      /^(launch-tcb|alias-check|mitigation:[0-9a-f]{8}:\d\d?)$/,
      "a remedy: launch-tcb, alias-check or mitigation:CPUID:BIT",
    ],
    returns: [/^$/, "no value"],
  };
  const [form, expected] = forms[kind];
  const hex = value.trim().toLowerCase().replace(/^0x/, "");
  if (!form.test(hex)) throw usageError(`"${kind}" takes ${expected}`);
  return hex === "" ? kind : `${kind}=${hex}`;
}
