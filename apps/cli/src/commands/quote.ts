/** `sealane quote`: what a processor has signed about a node. */
import { type Command, InvalidArgumentError } from "commander";
import type { Io } from "../io.js";
import { since } from "../times.js";
import { collect, paths } from "../values.js";
import { addCommand, onDemand } from "./command.js";

export function addQuote(program: Command, io: Io): void {
  const quote = addCommand(program, "quote", {
    summary: "verify the report of an AMD SEV-SNP processor",
    description: "Verify what an AMD SEV-SNP processor has signed about a node. This needs no network.",
    example: "quote verify report.bin --endorsements chain.pem",
  });

  addCommand(quote, "verify", {
    summary: "verify a report",
    description:
      "Verify a report against AMD's roots, and print what it proves. Anyone can rent a genuine processor, so also give the values " +
      "that you expect.",
    example: [
      "quote verify report.bin --endorsements vcek.der --endorsements cert_chain.pem",
      "quote verify quote.json --min-tcb 00a10f11:541700000000000a",
    ],
  })
    .argument("<report>", "the report as bytes, hex or base64, or the answer of GET /node/quotes/self")
    .option(
      "--endorsements <file>",
      "AMD's certificates (VCEK, ASK, ARK) in PEM or DER; repeat it for several files",
      paths,
    )
    .option("--at <date>", "check the certificates at this time (default: now)", since)
    .option("--measurement <hex>", "expect this measurement; repeat it to allow several", collect(hexDigits(96)))
    .option("--host-data <hex>", "expect this host data; repeat it to allow several", collect(hexDigits(64)))
    .option(
      "--min-tcb <cpuid:tcb>",
      "expect this processor with at least this firmware; repeat it for others",
      collect(lowestTcb),
    )
    .option("--node-id <id>", "expect that the report binds the key of this node", hexDigits(64))
    .option("--json", "print the result as one JSON line")
    .action(onDemand(io, async () => (await import("../quote/verify.js")).verifyQuoteFile));
}

function hexDigits(count: number): (text: string) => string {
  return (text) => {
    const digits = text.trim().toLowerCase().replace(/^0x/, "");
    if (digits.length === count && /^[0-9a-f]+$/.test(digits)) return digits;
    throw new InvalidArgumentError(`Expected ${count} hex digits.`);
  };
}

function lowestTcb(text: string): readonly [cpuid: string, tcb: string] {
  const [, cpuid, tcb] = /^([0-9a-f]{8})[:=]([0-9a-f]{16})$/.exec(text.trim().toLowerCase()) ?? [];
  if (cpuid !== undefined && tcb !== undefined) return [cpuid, tcb];
  throw new InvalidArgumentError("Expected a CPUID and a TCB in hex, such as 00a10f11:541700000000000a.");
}
