/** A short program spends most of its time on compiling what `open` loads. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { ROOT } from "./machine.js";

/** Each of zod, the portable curves and the verifier would add 100 kB, and exceed this. */
const BYTES_MAX = 1_350_000;
/** The verifier would add 200 kB, and the node a megabyte. */
const CONNECT_BYTES_MAX = 320_000;

/** The bundle keeps the names of functions. */
const ML_KEM_LIBRARY = /createKyber/;
const WS_LIBRARY = /Sec-WebSocket-Key/;

const BUNDLE = join(ROOT, "tools/pack/dist/dist/bundle");

/** @param later - The modules that the first call imports. */
function loadedBy(entry: string, ...later: string[]): string {
  const chunkOf = (name: string) => `./${readdirSync(BUNDLE).find((file) => file.startsWith(`${name}-`))}`;
  const files = new Set([entry, ...later.map(chunkOf)]);
  let code = "";
  for (const file of files) {
    const text = readFileSync(join(BUNDLE, file), "utf8");
    for (const [, other] of text.matchAll(/^(?:import|export) (?:.* from )?"(?!node:)(.*)";$/gm)) files.add(other);
    code += text;
  }
  return code;
}

test("`open` loads only what a write needs, and no other package", () => {
  const code = loadedBy("./embedded-index.js", "folder-client");
  expect(code).not.toMatch(WS_LIBRARY);
  expect(code.length).toBeLessThan(BYTES_MAX);
  expect(code).not.toMatch(/ZodError|import\.meta/);
  expect(code).not.toMatch(ML_KEM_LIBRARY);
  expect(loadedBy("./channel-index.js")).toMatch(ML_KEM_LIBRARY);
});

test("`connect` of the same entry point loads neither the node nor the verifier", () => {
  const code = loadedBy("./embedded-index.js", "socket");
  expect(code.length).toBeLessThan(CONNECT_BYTES_MAX);
  expect(code).toMatch(WS_LIBRARY);
});
