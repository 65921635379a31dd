/** Writes examples as files, and checks their types. */
import { execFile } from "node:child_process";
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import { recordResults } from "./results.js";

/** The compiler can be slow while other tests run on the same machine. */
const COMPILER_MS_MAX = 300_000;

/**
 * Writes each example as a module, and a configuration to check their types. If an example begins
 * with a name, such as `// bank.ts`, others can import it by this name.
 * @param folder - This folder is emptied. It must be two levels below the package.
 * @returns the paths of the modules.
 */
export function writeExamples(folder: string, blocks: readonly string[]): readonly string[] {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const config = {
    extends: "../../tsconfig.test.json",
    include: ["*.ts"],
  };
  writeFileSync(path.join(folder, "tsconfig.json"), JSON.stringify(config));
  return blocks.map((block, index) => {
    const name = /^\/\/ ([a-z-]+)\.ts\n/.exec(block)?.[1] ?? `example-${index + 1}`;
    const file = path.join(folder, `${name}.ts`);
    // `sealane/kv` is `@sealane/kv`, as people install it.
    const code = recordResults(block)
      .replaceAll('from "sealane/', 'from "@sealane/')
      .replaceAll('from "sealane"', 'from "@sealane/embedded"');
    // Without an import or export, the file would be a script, which cannot use `await`.
    writeFileSync(file, `${code}\nexport {};\n`);
    return file;
  });
}

/**
 * Returns the type errors in the examples. It ignores errors in the sources that they import. When
 * the compiler itself fails, for example because of a wrong option, it returns the compiler's
 * output.
 * @param own - Matches the errors that count.
 */
export async function typeErrors(folder: string, own = /^[\w-]+\.ts\(/): Promise<readonly string[]> {
  const tsc = path.join(path.dirname(createRequire(import.meta.url).resolve("typescript/package.json")), "bin", "tsc");
  const { failed, output } = await new Promise<{ failed: boolean; output: string }>((resolve) => {
    execFile(
      process.execPath,
      [tsc, "--project", "tsconfig.json", "--noEmit", "--pretty", "false"],
      { cwd: folder, timeout: COMPILER_MS_MAX, maxBuffer: 16 * 1024 * 1024 },
      (error, stdout, stderr) => resolve({ failed: error !== null, output: stdout + stderr }),
    );
  });
  if (!failed) return [];
  const lines = output.split("\n");
  const errors = lines.filter((line) => own.test(line));
  const aboutFiles = lines.some((line) => /^\S+\.ts\(\d+,\d+\): error /.test(line));
  return errors.length > 0 || aboutFiles ? errors : [output];
}
