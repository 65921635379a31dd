import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { command } from "./fake-io.js";

const helpOf = async (...words: string[]) => (await command([...words, "--help"])).out.join("\n");

test("sealane --help begins with the dozen commands of a first week", async () => {
  const first = (await helpOf()).split("\n\n").find((group) => /^ {2}[a-z]/m.test(group));
  const names = "init dev found start status call list history proof verify console backup";
  expect(first?.match(/(?<=^ {2})[a-z]+/gm)).toEqual(names.split(" "));
  const page = readFileSync(new URL("../../../docs/start.md", import.meta.url), "utf8");
  const used = page.match(/(?<=(?:^|; |do )sealane )[a-z]+/gm);
  expect(names.split(" ")).toEqual(expect.arrayContaining(used));
});
