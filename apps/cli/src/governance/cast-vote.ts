/** Connects to the service and casts a vote. The commands load everything else only for this. */
import type { Command } from "commander";
import { withService } from "../commands/service-options.js";
import type { Io } from "../io.js";
import { addSignerOptions, type Vote, type VoteOptions } from "./vote-options.js";

/**
 * Gives a command the flags of a vote, and lets it cast one.
 * @param voteOf - Gets the arguments of the command, and then its options.
 */
export function addVote<Args extends unknown[]>(
  io: Io,
  command: Command,
  voteOf: (...args: Args) => Vote | Promise<Vote>,
): void {
  command
    .option("--preview", "say what the vote would change, and sign nothing")
    .option("--withdraw", "take back this member's earlier vote, if the vote is still open");
  // The arguments are what the command's parsers return.
  addSignerOptions(command).action(async (...args) => castVote(io, command.opts(), await voteOf(...(args as Args))));
}

export async function castVote(io: Io, options: VoteOptions, work: Vote): Promise<void> {
  const { vote } = await import("./vote.js");
  const { memberKey, preview, digest, signature } = options;
  if (memberKey !== undefined && preview !== true && digest !== true && signature === undefined) {
    // A wrong file shows at once, also when the service is out of reach.
    const { withKey } = await import("./signer.js");
    await withKey(options, async () => {});
  }
  await withService(options, (client, service) => vote(io, options, client, service, work));
}
