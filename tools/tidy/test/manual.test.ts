/** The manual stays short, easy to find, and in the words of its field. */
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { readRepository } from "../src/checks/repository.js";

const repository = readRepository(fileURLToPath(new URL("../../..", import.meta.url)));
/** The reference and the specifications are for look-up, and have no budget. */
const MANUAL = /^(README|CONTRIBUTING|CHANGELOG|docs\/[\w-]+|packages\/\w+\/README)\.md$/;
const pages = [...repository].filter(([file]) => MANUAL.test(file));
const wordsOf = (text: string) => text.split(/\s+/).filter((word) => /[\p{L}\p{N}]/u.test(word)).length;
const HOW = "Drop a topic, or move it to a message, the help, TSDoc or a specification. Compress no sentence";

test("the manual has at most 35,000 words, and no page has more than 2,200", () => {
  expect(pages.length).toBeGreaterThan(40);
  const long = pages.filter(([, text]) => wordsOf(text) > 2_200).map(([file]) => file);
  expect(long, HOW).toEqual([]);
  expect(wordsOf(pages.map(([, text]) => text).join("\n")), HOW).toBeLessThanOrEqual(35_000);
});

test.each([
  ["CHANGELOG.md", 2],
  ["docs/upgrading.md", 1],
])("%s fits %i screens", (file, screens) => {
  expect(repository.get(file).trimEnd().split("\n").length, HOW).toBeLessThanOrEqual(60 * screens);
});

test("the front page leads to every guide", () => {
  const guides = pages.map(([file]) => file).filter((file) => file.startsWith("docs/"));
  expect(guides.filter((file) => !repository.get("README.md").includes(`](${file}`))).toEqual([]);
});

test("the guides use the usual words, and only the notes on upgrading name a release", () => {
  const OWN_WORDS =
    /\bmend(s|ed)?\b|auditor(?:'s|s')\s+files?|program's\s+word|\blate\s+node|\bthe\s+past\b|\b0\.[1-9]\.0\b/gi;
  // Code may show a stored text, which keeps its old words.
  const prose = pages.map(([file, text]) => [file, text.replace(/^```.*?^```/gms, "")]);
  const guides = prose.filter(([file]) => !/CHANGELOG|CONTRIBUTING|upgrading/.test(file));
  expect(guides.flatMap(([file, text]) => (text.match(OWN_WORDS) ?? []).map((words) => `${file}: ${words}`))).toEqual(
    [],
  );
});
