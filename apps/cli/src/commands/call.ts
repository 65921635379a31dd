/** `sealane call`: calls an endpoint of an application. */
import { type Command, InvalidArgumentError } from "commander";
import type { CallFlags } from "../call/call.js";
import type { Io } from "../io.js";
import { collect } from "../values.js";
import { addCommand } from "./command.js";
import { addServiceOptions } from "./service-options.js";
import { endpointPath } from "./subject.js";

const METHODS = ["GET", "POST", "PUT", "PATCH", "DELETE"];

export function addCall(program: Command, io: Io): void {
  const command = addCommand(program, "call", {
    summary: "call an endpoint of your application",
    description:
      "Call an endpoint, and print its answer as JSON. A write runs once, even if the command has to send it again. The exit code is 1 if " +
      "the call was refused or failed, 3 if a write may have run, and 4 if the service was not available and nothing was written.",
    example: `call POST /transfers '{"to":"bob","amount":5}' --user-api-key ada.key --service-cert service.pem`,
  })
    .argument("<method>", METHODS.join(", "), method)
    .argument("<path>", "the path with its query, such as /ships/Vega", path)
    .argument("[body]", "JSON, @FILE for a file with JSON, or - for stdin")
    .option(
      "--header <name:value>",
      "a header; repeat it for several. With the same idempotency-key, a second command does not write again",
      collect(header),
    );
  addServiceOptions(command).action(
    async (method: string, path: string, body: string | undefined, flags: CallFlags) => {
      const { call } = await import("../call/call.js");
      await call(io, { method, path, body }, flags);
    },
  );
}

function method(text: string): string {
  if (METHODS.includes(text.toUpperCase())) return text.toUpperCase();
  throw new InvalidArgumentError(`Expected one of ${METHODS.join(", ")}.`);
}

/** Escapes what a URL cannot hold, as a browser does. The client would read `/:` as a parameter. */
function path(text: string): string {
  if (/^[^?]*\/(\.|%2e){1,2}([/?]|$)/i.test(text))
    throw new InvalidArgumentError('Expected a path without "." and "..".');
  return endpointPath(text).replace(/[^!-~]|["#<>\\^`{|}]|(?<=\/):/gu, encodeURIComponent);
}

function header(text: string): readonly [string, string] {
  const [, name, value = ""] = /^([\w-]+):([ -~]*)$/.exec(text) ?? [];
  if (name !== undefined) return [name.toLowerCase(), value];
  throw new InvalidArgumentError("Expected a name, a colon and a value in ASCII.");
}
