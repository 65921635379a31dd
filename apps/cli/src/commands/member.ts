/** `sealane member`: the members of the consortium, and votes that change them. */
import type { Command } from "commander";
import { addVote } from "../governance/cast-vote.js";
import { EXAMPLE_FLAGS, type Vote } from "../governance/vote-options.js";
import type { Io } from "../io.js";
import { collect, memberId, txId, userId, wholeNumber } from "../values.js";
import { addCommand, onDemand } from "./command.js";
import { addPass } from "./member-pass.js";
import { MEMBERS_MAX } from "./node-checks.js";
import { addServiceOptions, type ServiceOptions, withService } from "./service-options.js";

interface AddOptions {
  readonly encryptionKey?: string;
}

const KEY_FILE = "the new member's certificate or public key in PEM";
const SHOWN_ID = "the member's id from `sealane member list`";

export function addMember(program: Command, io: Io): void {
  const member = addCommand(program, "member", {
    summary: "show the members, or vote to change them",
    description:
      "Show the members of the consortium, or vote to change them. A change needs more than half of the members before it, and more than " +
      "half of those after it. So a new member may have to sign too.",
    example: "member list --service-cert service.pem",
  });

  const list = addCommand(member, "list", {
    summary: "show the members",
    description: "Show the members, the fingerprints of their encryption keys, and how many shares open the ledger.",
    example: "member list --service-cert service.pem",
  }).option("--json", "print the members as one JSON line");
  addServiceOptions(list).action(async (options: ServiceOptions) => {
    const { memberKeysOf } = await import("@sealane/operate");
    const { listOf, memberLines, withNames } = await import("../governance/lists.js");
    const { members, recoveryThreshold } = await withService(options, async (client) => {
      const keys = await memberKeysOf(client);
      if (keys !== undefined) return withNames(client, listOf(keys));
      io.warnLine("sealane: this service runs a release that does not show the members' encryption keys.");
      return client.governance();
    });
    if (options.json === true) await io.printLine(JSON.stringify({ members, recoveryThreshold }));
    else for (const line of memberLines({ members, recoveryThreshold })) await io.printLine(line);
  });

  const check = addCommand(member, "check", {
    summary: "compare the members and their keys with those that you expect",
    description:
      "Compare your own keys, those of all other members, and the recovery threshold with the ledger's. The command fails on any " +
      "difference, and if they have changed since the founding. With --attested, the node must also have made the service key. " +
      "Run it before any data is written.",
    example:
      "member check --service-cert service.pem --attested policy.json --member-key alice.pem \\\n" +
      "      --encryption-key alice.enc.pem --other bob.pub.pem,bob.enc.pub.pem --recovery-threshold 2",
  })
    .option("--encryption-key <file>", "your encryption key, private or public; without it you expect no share")
    .option(
      "--other <key,encryption-key>",
      "another member's two public keys, each as a file or a fingerprint; repeat it for each member",
      collect((text) => text),
    )
    .option(
      "--recovery-threshold <n>",
      "how many shares you expect to open the ledger (default: more than half)",
      wholeNumber(1, MEMBERS_MAX),
    )
    .option("--since <tx>", "accept the founding and all changes up to this transaction", txId)
    .option("--json", "print the members and the differences as one JSON line");
  addServiceOptions(check).action(
    onDemand(io, async () => (await import("../governance/check-members.js")).checkMembers),
  );

  const add = addCommand(member, "add", {
    summary: "vote to add a member",
    description:
      "Vote to add a member. With an encryption key the member gets a share of the ledger secrets. For somebody who is a member already, " +
      "this changes the encryption key.",
    example: `member add dora.pub.pem --encryption-key dora.enc.pem ${EXAMPLE_FLAGS}`,
  }).argument("<key-file>", KEY_FILE);
  addVote(io, addEncryptionKey(add), (file: string, options: AddOptions) => addition(options, file));

  const replace = addCommand(member, "replace", {
    summary: "vote to replace a member with another one",
    description:
      "Vote to remove one member and add another in the same transaction. Do this when a person leaves, or when a member's key was lost or stolen. " +
      "The old key can never be used again.",
    example: `member replace 3f…e1 dora.pub.pem ${EXAMPLE_FLAGS}`,
  })
    .argument("<member-id>", SHOWN_ID, memberId)
    .argument("<key-file>", KEY_FILE);
  const replacement = (id: string, file: string, options: AddOptions) => addition(options, file, id);
  addVote(io, addEncryptionKey(replace), replacement);

  const remove = addCommand(member, "remove", {
    summary: "vote to remove a member for good",
    description:
      "Vote to remove a member. Its key can never be used again, and its share opens nothing that is written later.",
    example: `member remove 3f…e1 ${EXAMPLE_FLAGS}`,
  }).argument("<member-id>", SHOWN_ID, memberId);
  addVote(io, remove, (id: string) => ({
    action: async (client) => {
      const { requireMember } = await import("../governance/lists.js");
      await requireMember(client, id);
      return { type: "remove-member", memberId: id };
    },
    outcome: () => "the member is removed",
  }));

  const name = addCommand(member, "name", {
    summary: "vote to give a member a name",
    description: "Vote for the name under which lists and ballots show a member. The name is public in the ledger.",
    example: `member name 3f…e1 dora ${EXAMPLE_FLAGS}`,
  })
    .argument("<member-id>", SHOWN_ID, memberId)
    .argument("<name>", "a name that no other member has", userId);
  addVote(io, name, (id: string, given: string) => ({
    action: async (client) => {
      await (await import("../governance/lists.js")).requireMember(client, id);
      return { type: "name-member", memberId: id, name: given };
    },
    outcome: () => `the member has the name ${given}`,
  }));

  const threshold = addCommand(member, "threshold", {
    summary: "vote for how many members can recover the ledger secrets",
    description: "Vote for how many members together can recover the ledger secrets from the files of a node.",
    example: `member threshold 2 ${EXAMPLE_FLAGS}`,
  }).argument("<n>", "the number of members", wholeNumber(1, MEMBERS_MAX));
  addVote(io, threshold, (count: number) => ({
    action: async () => ({ type: "set-recovery-threshold", threshold: count }),
    outcome: () => `any ${count} members with a share can recover the ledger secrets`,
  }));

  addPass(member, io);
}

function addEncryptionKey(command: Command): Command {
  return command.option(
    "--encryption-key <file>",
    "the new member's public encryption key in PEM (RSA, 2048 bits), for its share of the ledger secrets",
  );
}

/** @param replaces - The id of a member who leaves at the same time. */
function addition(options: AddOptions, file: string, replaces?: string): Vote {
  return {
    action: async (client) => {
      const { additionOf, requireMember } = await import("../governance/lists.js");
      if (replaces !== undefined) await requireMember(client, replaces);
      return additionOf(file, options.encryptionKey, replaces);
    },
    outcome: () => (replaces === undefined ? "the member is added" : "the member is replaced"),
  };
}
