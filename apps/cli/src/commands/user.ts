/** `sealane user`: the users of an application, and votes that change them. */
import { existsSync } from "node:fs";
import type { Command } from "commander";
import { addVote } from "../governance/cast-vote.js";
import { EXAMPLE_FLAGS } from "../governance/vote-options.js";
import type { Io } from "../io.js";
import { paths, userId } from "../values.js";
import { addCommand } from "./command.js";
import { addServiceOptions, type ServiceOptions, withService } from "./service-options.js";

interface AddOptions extends ServiceOptions {
  readonly role?: readonly string[];
  readonly certificate?: readonly string[];
  readonly apiKey?: readonly string[];
}

export function addUser(program: Command, io: Io): void {
  const user = addCommand(program, "user", {
    summary: "show the users of the application, or vote to change them",
    description:
      "Show the users whom the application knows by a certificate or an API key, or vote to change them. The list is public in the ledger.",
    example: "user list --service-cert service.pem",
  });

  const list = addCommand(user, "list", {
    summary: "show all users",
    description: "Show all users with their roles, and with what proves who they are.",
    example: "user list --service-cert service.pem",
  }).option("--json", "print each user as one JSON line");
  addServiceOptions(list).action(async (options: ServiceOptions) => {
    const { usersOf, userLine } = await import("../governance/users.js");
    await withService(options, async (client) => {
      for await (const entry of usersOf(client)) {
        await io.printLine(options.json === true ? JSON.stringify(entry) : userLine(entry));
      }
    });
  });

  const add = addCommand(user, "add", {
    summary: "vote to add a user, or to replace one",
    description: "Vote to add a user. For somebody who is a user already, this replaces all roles and proofs.",
    example: `user add ada --role teller --api-key ada.key ${EXAMPLE_FLAGS}`,
  })
    .argument("<user-id>", "the name of the user, such as ada or ada@example.org", userId)
    .option(
      "--role <name>",
      "a role of the application; repeat it for several. In a log, append, read and log:NAME limit the key",
      paths,
    )
    .option("--certificate <file>", "the certificate that the user shows in TLS, in PEM; repeat it for several", paths)
    .option(
      "--api-key <file>",
      "the file with the user's API key; a missing file is created with a new key. In a log, that file gets a whole setting (default: USER.setting.txt)",
      paths,
    );
  addVote(io, add, async (id: string, options: AddOptions) => {
    const { role: roles = [], certificate = [], apiKey = [] } = options;
    const { certificateIn, apiKeyIn } = await import("../governance/users.js");
    const made = apiKey.filter((path) => !existsSync(path));
    const credentials = await Promise.all([...certificate.map(certificateIn), ...apiKey.map(apiKeyIn)]);
    let notes: readonly string[] = [];
    return {
      async action(client) {
        const { settingsFor } = await import("../served-log/user-setting.js");
        const user = { id, roles, files: apiKey, made, hasProof: credentials.length > 0 };
        const own = options.dataDir === undefined ? await settingsFor(client, user, io.stdoutIsTerminal) : undefined;
        notes = own?.notes ?? [];
        return {
          type: "set-user",
          userId: id,
          user: { roles, credentials: [...credentials, ...(own?.credentials ?? [])] },
        };
      },
      outcome: () => ["the service knows the user", ...notes].join("\n"),
    };
  });

  const remove = addCommand(user, "remove", {
    summary: "vote to remove a user",
    description: "Vote to remove a user. The certificates and API keys of the user then prove nothing.",
    example: `user remove ada ${EXAMPLE_FLAGS}`,
  }).argument("<user-id>", "the user's id from `sealane user list`", userId);
  addVote(io, remove, (id: string) => ({
    action: async (client) => {
      const { requireUser } = await import("../governance/users.js");
      await requireUser(client, id);
      return { type: "remove-user", userId: id };
    },
    outcome: () => "the user is removed",
  }));
}
