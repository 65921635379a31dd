/** `sealane user`: the users of an application, and votes that change them. */
import type { Command } from "commander";
import { addVote } from "../governance/cast-vote.js";
import { EXAMPLE_FLAGS } from "../governance/vote-options.js";
import type { Io } from "../io.js";
import { paths, userId } from "../values.js";
import { addServiceOptions, type ServiceOptions, withService } from "./service-options.js";

interface AddOptions {
  readonly role?: readonly string[];
  readonly certificate?: readonly string[];
  readonly apiKey?: readonly string[];
}

export function addUser(program: Command, io: Io): void {
  const user = program
    .command("user")
    .summary("show the users of the application, or vote to change them")
    .description(
      "Show the users whom the application knows by a certificate or an API key, or vote to change them. The list is public in the ledger.",
    )
    .addHelpText("after", "\nExample:\n  $ sealane user list --service-cert service.pem");

  const list = user
    .command("list")
    .summary("show all users")
    .description("Show all users with their roles, and with what proves who they are.")
    .option("--json", "print each user as one JSON line");
  addServiceOptions(list)
    .addHelpText("after", "\nExample:\n  $ sealane user list --service-cert service.pem")
    .action(async (options: ServiceOptions) => {
      const { usersOf, userLine } = await import("../governance/users.js");
      await withService(options, async (client) => {
        for await (const entry of usersOf(client)) {
          await io.printLine(options.json === true ? JSON.stringify(entry) : userLine(entry));
        }
      });
    });

  const add = user
    .command("add")
    .summary("vote to add a user, or to replace one")
    .description("Vote to add a user. For somebody who is a user already, this replaces all roles and proofs.")
    .argument("<user-id>", "the name of the user, such as ada or ada@example.org", userId)
    .option("--role <name>", "a role of the application; repeat it for several", paths)
    .option("--certificate <file>", "the certificate that the user shows in TLS, in PEM; repeat it for several", paths)
    .option("--api-key <file>", "a file with the user's API key. The command makes the file if there is none", paths);
  const example = `user add ada --role teller --api-key ada.key ${EXAMPLE_FLAGS}`;
  addVote(io, add, example, async (id: string, options: AddOptions) => {
    const { role: roles = [], certificate = [], apiKey = [] } = options;
    const { certificateIn, apiKeyIn } = await import("../governance/users.js");
    const credentials = await Promise.all([
      ...certificate.map((path) => certificateIn(path, (line) => io.warnLine(line))),
      ...apiKey.map(apiKeyIn),
    ]);
    return {
      action: async () => ({ type: "set-user", userId: id, user: { roles, credentials } }),
      outcome: () => "the service knows the user",
    };
  });

  const remove = user
    .command("remove")
    .summary("vote to remove a user")
    .description("Vote to remove a user. The certificates and API keys of the user then prove nothing.")
    .argument("<user-id>", "the user's id from `sealane user list`", userId);
  addVote(io, remove, `user remove ada ${EXAMPLE_FLAGS}`, (id: string) => ({
    action: async (client) => {
      const { requireUser } = await import("../governance/users.js");
      await requireUser(client, id);
      return { type: "remove-user", userId: id };
    },
    outcome: () => "the user is removed",
  }));
}
