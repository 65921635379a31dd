/** `sealane config`: checks a file of settings, and prints one with every setting. */
import type { Command } from "commander";
import { readApp } from "../app.js";
import type { Io } from "../io.js";
import { pathOf } from "../paths.js";
import { readSettings, readVariables, settable, variableOf } from "../settings.js";
import { addCommand } from "./command.js";
import { checkNodeFlags, type FoundingFlags, newServiceOf } from "./node-checks.js";
import type { NodeFlags } from "./run-node.js";

const WIDTH = 96;

export function addConfig(program: Command, io: Io): void {
  const group = addCommand(program, "config", {
    summary: "check a file of settings, or print an example",
    description: "Check a file of settings for `sealane start` or `sealane join`, or print an example of one.",
    example: "config check node0.yaml",
  });
  const commandFor = (name: "start" | "join"): Command => {
    const found = program.commands.find((command) => command.name() === name);
    if (found === undefined) throw new Error(`sealane has the command ${name}`);
    return found;
  };
  addCommand(group, "check", {
    summary: "check a file of settings",
    description:
      "Check a file that you will give to `sealane start` or `sealane join` with --config, together with the files that it names and the environment. Starts nothing.",
    example: "config check node0.yaml",
  })
    .argument("<file>", "the file")
    .option("--join", "the file is for `sealane join`")
    .action(async (path: string, { join = false }: { readonly join?: boolean }) => {
      const command = commandFor(join ? "join" : "start");
      const settings = await readSettings(command, pathOf(path, "the argument"));
      const all = new Map([...settings, ...readVariables(command, io.env)]);
      await check(Object.fromEntries([...all].map(([option, value]) => [option.attributeName(), value])));
      for (const option of command.options) {
        if (option.mandatory && !all.has(option)) await io.printLine(`still needed: ${option.flags}`);
      }
      const count = settings.size === 1 ? "1 setting" : `${settings.size} settings`;
      await io.printLine(`${path} is valid for sealane ${command.name()}: ${count}`);
    });
  addCommand(group, "example", {
    summary: "print a file with every setting",
    description: "Print a file with every setting, its meaning, and the environment variable that sets it too.",
    example: "config example > node0.yaml",
  })
    .option("--join", "for `sealane join`")
    .action(async ({ join = false }: { readonly join?: boolean }) => {
      const command = commandFor(join ? "join" : "start");
      await io.printLine(`# Settings for: sealane ${command.name()} --config FILE`);
      for (const option of settable(command)) {
        await io.printLine("");
        for (const line of wrapped(`${option.description} (${variableOf(option)})`)) await io.printLine(`# ${line}`);
        const value = option.isBoolean() ? "true" : (/<(.+)>/.exec(option.flags)?.[1] ?? "");
        await io.printLine(`#${option.long?.slice(2)}: ${value}`);
      }
    });
}

/** Runs the checks of `start` and `join`, up to the point at which they open the data directory. */
async function check(flags: Partial<NodeFlags> & FoundingFlags & { readonly serviceCert?: string }): Promise<void> {
  await checkNodeFlags(flags);
  const { members = [], recoveryThreshold } = await newServiceOf(flags);
  if (members.length > 0 || recoveryThreshold !== undefined) {
    const { checkMembers } = await import("@sealane/node");
    checkMembers(members, recoveryThreshold);
  }
  const { nativeSuite, readCertificate } = await import("../inputs.js");
  if (flags.serviceCert !== undefined) await readCertificate(nativeSuite, flags.serviceCert, "the service certificate");
  if (flags.app !== undefined) await readApp(flags.app);
}

function wrapped(text: string): readonly string[] {
  const lines = [""];
  for (const word of text.split(" ")) {
    const line = lines.at(-1) ?? "";
    if (line.length + word.length >= WIDTH) lines.push(word);
    else lines[lines.length - 1] = line === "" ? word : `${line} ${word}`;
  }
  return lines;
}
