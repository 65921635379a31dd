/** `sealane ballot`: what members have not decided yet, and votes on it. */
import type { Command } from "commander";
import { castVote } from "../governance/cast-vote.js";
import { addSignerOptions, EXAMPLE_FLAGS, type VoteOptions } from "../governance/vote-options.js";
import type { Io } from "../io.js";
import { ballotName } from "../values.js";
import { addCommand } from "./command.js";
import { addServiceOptions, type ServiceOptions, withService } from "./service-options.js";

const SHOWN_ID = "the ballot's id from `sealane ballot list`, or the beginning of it";

export function addBallot(program: Command, io: Io): void {
  const ballot = addCommand(program, "ballot", {
    summary: "show open ballots, and sign them",
    description: "Show what the members have not decided yet, and sign it. A vote counts for 7 days.",
    example: "ballot list --service-cert service.pem",
  });

  const list = addCommand(ballot, "list", {
    summary: "show all open ballots",
    description: "Show all open ballots, the latest first, and how many members still have to sign each.",
    example: "ballot list --service-cert service.pem",
  }).option("--json", "print the ballots as one JSON line");
  addServiceOptions(list).action(async (options: ServiceOptions) => {
    const state = await withService(options, (client) => client.governance());
    const { ballotLines } = await import("../governance/lists.js");
    const { openNow } = await import("@sealane/console/wording");
    if (options.json === true) await io.printLine(JSON.stringify(openNow(state, Date.now())));
    else for (const line of ballotLines(state, Date.now())) await io.printLine(line);
  });

  const show = addCommand(ballot, "show", {
    summary: "show what a ballot will change",
    description:
      "Show what a ballot will change, and who has signed it. With --digest and --member the command prints what that member signs, for a key " +
      "that is not on this machine.",
    example: "ballot show 3f2a91c0d1e2 --service-cert service.pem",
  })
    .argument("<ballot-id>", SHOWN_ID, ballotName)
    .option("--digest", "print only the digest that the member signs")
    .option("--json", "print the ballot as one JSON line");
  addServiceOptions(show).action(async (id: string, options: VoteOptions) => {
    if (options.digest === true) return castVote(io, options, openBallot(id));
    const { ballotText, findBallot, namesAt } = await import("../governance/lists.js");
    const { attestationEffects } = await import("../attestation/rules.js");
    const { pastWarning } = await import("../past.js");
    const lines = await withService(options, async (client, service) => {
      const state = await client.governance();
      const open = findBallot(state, id, Date.now());
      if (options.json === true) return [JSON.stringify(open)];
      const effects = await attestationEffects(client, service, open.action);
      const warning = await pastWarning(client, service, open.action);
      return ballotText(
        open,
        state,
        Date.now(),
        warning === undefined ? effects : [...effects, `warning:   ${warning}`],
        await namesAt(client),
      );
    });
    for (const line of lines) await io.printLine(line);
  });

  const sign = addCommand(ballot, "sign", {
    summary: "vote for an open ballot",
    description: "Vote for an open ballot. `sealane ballot show` says what it will change.",
    example: `ballot sign 3f2a91c0d1e2 ${EXAMPLE_FLAGS}`,
  }).argument("<ballot-id>", SHOWN_ID, ballotName);
  addSignerOptions(sign).action((id: string, options: VoteOptions) => castVote(io, options, openBallot(id)));

  const withdraw = addCommand(ballot, "withdraw", {
    summary: "take back this member's vote",
    description: "Take back this member's vote for a ballot that is still open.",
    example: `ballot withdraw 3f2a91c0d1e2 ${EXAMPLE_FLAGS}`,
  }).argument("<ballot-id>", SHOWN_ID, ballotName);
  addSignerOptions(withdraw).action((id: string, options: VoteOptions) =>
    castVote(io, { ...options, withdraw: true }, openBallot(id)),
  );
}

function openBallot(id: string): Parameters<typeof castVote>[2] {
  return {
    action: async (client) => {
      const { findBallot } = await import("../governance/lists.js");
      return findBallot(await client.governance(), id, Date.now()).action;
    },
    outcome: () => "the ballot is carried out",
  };
}
