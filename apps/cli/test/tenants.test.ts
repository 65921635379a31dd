/** A command about one tenant shows no other. */
import { expect, test } from "vitest";
import { newFolder, opened } from "../../../packages/embedded/test/support.js";
import { command } from "./fake-io.js";

test.each([
  "events prefix",
  "events log",
  "list prefix",
  "follow prefix",
  "follow log",
  "append - prefix",
  "proof export --from 2020-01-01 --out unused prefix",
  "proof export --from 2020-01-01 --out unused log",
  "proof state --out unused prefix",
])("an empty flag or variable is refused: %s", async (line) => {
  const words = line.split(" ");
  const name = words.pop() ?? "";
  const args = [...words, "--data-dir", await newFolder()];
  const variable = `SEALANE_${name.toUpperCase()}`;
  expect(await command([...args, `--${name}=`])).toMatchObject({ code: 2, err: expect.stringContaining(`--${name}`) });
  expect(await command(args, "", { [variable]: "" })).toMatchObject({
    code: 2,
    err: expect.stringContaining(variable),
  });
});

test("`events` takes the name of a log as it is, and fails for one that never had an event", async () => {
  const folder = await newFolder();
  const ledger = await opened(folder);
  const { key } = await ledger.log("Müller GmbH").append("ours");
  await ledger.append("theirs", { prefix: `${ledger.log("Müller GmbH").prefix}eu/` });
  await ledger.close();
  const events = (name: string) => command(["events", "--log", name, "--data-dir", folder]);
  expect(await events("Müller GmbH")).toMatchObject({ code: 0, out: [expect.stringContaining(key)] });
  expect(await command(["events", "--as", "ada", "--data-dir", folder])).toMatchObject({ code: 2, out: [] });
  expect(await events("Müller")).toMatchObject({ code: 1, err: expect.stringContaining("never had an event") });
});

test("a second --log does not replace the first", async () => {
  const args = ["events", "--log", "acme", "--log", "acme-eu", "--data-dir", await newFolder()];
  expect(await command(args)).toMatchObject({ code: 2, err: expect.stringContaining("given twice") });
});
