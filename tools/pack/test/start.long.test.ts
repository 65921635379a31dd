/** A short program spends most of its time on compiling what `open` loads. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { ROOT } from "./machine.js";

/** Each of zod, the portable curves and the verifier would add 100 kB, and exceed this. */
const BYTES_MAX = 1_250_000;

/** The bundle keeps the names of functions. */
const ML_KEM_LIBRARY = /createKyber/;

function loadedBy(entry: string): string {
  const files = new Set([entry]);
  let code = "";
  for (const file of files) {
    const text = readFileSync(join(ROOT, "tools/pack/dist/dist/bundle", file), "utf8");
    for (const [, other] of text.matchAll(/^(?:import|export) (?:.* from )?"(?!node:)(.*)";$/gm)) files.add(other);
    code += text;
  }
  return code;
}

test("`open` loads only what a write needs, and no other package", () => {
  const code = loadedBy("./embedded-index.js");
  expect(code.length).toBeLessThan(BYTES_MAX);
  expect(code).not.toMatch(/ZodError|import\.meta/);
  expect(code).not.toMatch(ML_KEM_LIBRARY);
  expect(loadedBy("./channel-index.js")).toMatch(ML_KEM_LIBRARY);
});
