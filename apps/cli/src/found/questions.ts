/** Asks in a terminal for the hosts and members that the flags of `sealane found` leave open. */
import { createInterface } from "node:readline";
import { Readable } from "node:stream";
import { InvalidArgumentError } from "commander";
import { CliError } from "../cli-error.js";
import { readMember, readPublicEncryptionKey } from "../inputs.js";
import type { Io } from "../io.js";
import { pathOf } from "../paths.js";
import { type FoundFlags, hostList, MEMBERS_DEFAULT, nameList } from "./plan.js";

type Ask = <T>(question: string, read: (answer: string) => T | Promise<T>) => Promise<T>;

/** @throws {CliError} if the input ends. Nothing is made before the last answer. */
export async function completed(io: Io, flags: FoundFlags): Promise<FoundFlags> {
  const hasMembers = flags.members !== undefined || flags.memberCert !== undefined;
  if (!io.stdinIsTerminal || !io.stderrIsTerminal || (hasMembers && flags.hosts !== undefined)) return flags;
  const terminal = createInterface({ input: Readable.from(io.stdin) });
  const lines = terminal[Symbol.asyncIterator]();
  const ask: Ask = async (question, read) => {
    for (;;) {
      io.warnLine(question);
      const { value, done } = await lines.next();
      if (done === true) throw new CliError("the question got no answer. Nothing was made");
      try {
        return await read(value.trim());
      } catch (error) {
        if (!(error instanceof InvalidArgumentError || error instanceof CliError)) throw error;
        io.warnLine(error.message);
      }
    }
  };
  try {
    const where = "On which three hosts will the nodes run? (Enter: all on this machine)";
    const hosts = flags.hosts ?? (await ask(where, (text) => hostList(text || "local")));
    return { ...flags, hosts, ...(hasMembers ? {} : await askMembers(ask)) };
  } finally {
    terminal.close();
  }
}

async function askMembers(ask: Ask): Promise<Partial<FoundFlags>> {
  const who = `Who are the members? More than half of them decide. (Enter: ${MEMBERS_DEFAULT.join(", ")})`;
  const names = await ask(who, (text) => (text === "" ? MEMBERS_DEFAULT : nameList(text)));
  const members: string[] = [];
  const memberCert: string[] = [];
  const memberEncryptionKey: string[] = [];
  const file = async (text: string, check: (path: string) => Promise<unknown>): Promise<string> => {
    const path = pathOf(text, "The answer");
    await check(path);
    return path;
  };
  for (const name of names) {
    const signing = await ask(`Which file has the public key of ${name}? (Enter: make the keys here)`, (text) =>
      text === "" ? undefined : file(text, (path) => readMember(path)),
    );
    if (signing === undefined) {
      members.push(name);
      continue;
    }
    memberCert.push(signing);
    const which = `Which file has the public encryption key of ${name}?`;
    memberEncryptionKey.push(await ask(which, (text) => file(text, readPublicEncryptionKey)));
  }
  return { members, memberCert, memberEncryptionKey };
}
