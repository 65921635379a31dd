import { expect, test } from "vitest";
import { command, FakeIo } from "../test/fake-io.js";
import { createProgram } from "./cli.js";

const ENV = { SEALANE_SERVICE_CERT: "service.pem", SEALANE_URL: "https://127.0.0.1:2" };

/** What the command would get. It does not run. */
async function parsed(...argv: string[]) {
  const program = createProgram(argv, Object.assign(new FakeIo(), { env: ENV }));
  const leaf = program.commands.find((each) => each.name() === argv[0])?.action(() => {});
  await program.parseAsync(argv, { from: "user" });
  return { args: leaf?.args, ...leaf?.opts() };
}

test.each(["delete -VbQ9", "delete -V", "put -Vx1 1", "delete -hVq", "get -Nq3xTz", "history key -Vx", "get --q3x"])(
  "%s is refused, with the advice to use --",
  async (line) => {
    const err = expect.stringMatching(/^sealane: unknown option '-.*"--"/);
    expect(await command(line.split(" "), "", ENV)).toEqual({ code: 2, out: [], err });
  },
);

test.each(["-VbQ9", "-V", "-h", "--version", "--url", "--service-cert"])("after --, %s is a key", async (key) => {
  expect(await parsed("delete", "--", key)).toMatchObject({ args: [key], url: [ENV.SEALANE_URL] });
});

test.each(["-Vx", "-V", "--version", "-h"])("%s can be the value of an option", async (prefix) => {
  expect(await parsed("list", "--prefix", prefix)).toMatchObject({ prefix });
});

test.each(["-1", "-1e3", "-2.5E-4", "-1E+2"])("%s is a number", async (text) => {
  expect(await parsed("put", text, "--json", text)).toMatchObject({ args: [text, text], json: true });
});

test.each(["-V", "--version", "put --version", "status -V", "ledger -V"])("%s prints the version", async (line) => {
  expect(await command(line.split(" "))).toEqual({ code: 0, out: [expect.stringMatching(/^\d+\.\d+\.\d+/)], err: "" });
});
