/** Connects to the service and casts a vote. The commands load everything else only for this. */
import { withService } from "../commands/service-options.js";
import type { Io } from "../io.js";
import type { Vote, VoteOptions } from "./vote-options.js";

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
