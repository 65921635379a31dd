/** What a node prints when it starts: commands that work as they are. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { run } from "../src/cli.js";
import { command, type Ended, FakeIo, ONE_LINE } from "./fake-io.js";

const ANY_PORT = ["--node", "127.0.0.1:0", "--api", "127.0.0.1:0"];

/** Starts a node that runs until the test ends. @returns what it prints, up to a line that fits. */
async function start(args: readonly string[], last: RegExp): Promise<readonly string[]> {
  const io = new FakeIo();
  const ended = run([...args, ...ANY_PORT], io);
  onTestFinished(async () => {
    io.signal("SIGTERM");
    await ended;
  });
  await expect.poll(() => io.out.at(-1)).toMatch(last);
  return io.out;
}

/** Runs a printed line as a shell does. */
function typed(line: string, env = {}): Promise<Ended> {
  const words = [...line.matchAll(/'([^']*)'|\S+/g)].map(([word, quoted]) => quoted ?? word);
  expect(words.shift()).toBe("sealane");
  return command(words, "", env);
}

// The test `windows` of the deep run pastes these lines into cmd.
test.skipIf(process.platform === "win32")(
  "a new service says how to use it, and a new node how to trust it",
  async () => {
    const dir = await mkdtemp(join(tmpdir(), "first steps-")); // a shell needs quotes for it
    onTestFinished(() => rm(dir, { recursive: true }));
    const told = await start(["start", "--public", "--data-dir", join(dir, "node0")], /sealane get/);
    const [settings = "", put = "", get = ""] = told.slice(-3);
    const env = Object.fromEntries(
      [...settings.matchAll(/(SEALANE_\w+)=(?:'([^']*)'|(\S+))/g)].map(([, name, quoted, plain]) => [
        name,
        quoted ?? plain,
      ]),
    );
    expect(await typed(put, env)).toMatchObject({
      code: 0,
      out: [expect.stringMatching(/^\d+\.\d+ ship-1$/)],
      err: "",
    });
    expect(await typed(get, env)).toEqual({ code: 0, out: ['{"name":"Vega"}'], err: "" });
    const never = await typed("sealane history key ship-2", env);
    expect(never).toMatchObject({ code: 1, out: [], err: expect.stringMatching(ONE_LINE) });

    const service = ["--url", env.SEALANE_URL ?? "", "--service-cert", env.SEALANE_SERVICE_CERT ?? ""];
    const asked = await start(["join", ...service, "--data-dir", join(dir, "node1")], /sealane trust/);
    const trust = (asked.at(-1) ?? "").replace("MEMBER_KEY.pem", `'${join(dir, "node0", "member0.private.pem")}'`);
    let trusted = await typed(trust);
    while (trusted.err.includes("asks to join")) trusted = await typed(trust); // Its request may still be under way.
    expect(trusted).toMatchObject({ code: 0, out: [expect.stringMatching(/^accepted in /)], err: "" });
    await expect.poll(() => asked.slice(-2).join("\n")).toMatch(/takes part.*\nThe service is public/);
  },
);

test.skipIf(process.platform === "win32")("a service without flags takes the printed write, and no other", async () => {
  const dir = await mkdtemp(join(tmpdir(), "first steps-"));
  onTestFinished(() => rm(dir, { recursive: true }));
  const told = await start(["start", "--data-dir", dir], /Other machines/);
  const put = told.find((line) => line.includes("sealane put")) ?? "";
  expect(await typed(put)).toMatchObject({ code: 0, err: "" });
  const stranger = await typed(put.replace(/ --user-api-key.*/, ""));
  expect(stranger).toMatchObject({ code: 1, err: expect.stringContaining("--public") });
});

test.each([
  [["--public", "--user", "ada"], "--user would protect nothing"],
  [["--user", "ada", "--role", "clerk"], 'no role "clerk"'],
  [["--public", "--app", "sealane/log"], "Leave out --public"],
])("found refuses %j", async (flags, why) => {
  const folder = join(tmpdir(), `sealane-never-${process.pid}`);
  expect(await command(["found", folder, ...flags])).toMatchObject({ code: 2, err: expect.stringContaining(why) });
});
