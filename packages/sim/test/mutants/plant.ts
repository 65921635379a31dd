/** Plants a fault in the sources while tests load them. The files themselves do not change. */
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { parseSync } from "vite";

export interface Edit {
  /** The path below `packages`. */
  readonly file: string;
  /** This text must occur exactly once in the file. */
  readonly find: string;
  readonly replace: string;
}

export interface Fault {
  readonly name: string;
  readonly what: string;
  readonly edits: readonly Edit[];
}

const PACKAGES = fileURLToPath(new URL("../../../", import.meta.url));

/**
 * Creates a Vite plugin that plants a fault.
 * @throws {Error} when a quote does not match the sources, or the changed file would not load.
 */
export function plant({ name, edits }: Fault) {
  const changed = (source: string, file: string): string =>
    edits.reduce((text, edit) => (edit.file === file ? text.replace(edit.find, () => edit.replace) : text), source);
  for (const { file, find } of edits) {
    const source = readFileSync(PACKAGES + file, "utf8");
    const found = source.split(find).length - 1;
    if (found !== 1) throw new Error(`fault ${name}: this text occurs ${found} times in ${file}, not once: ${find}`);
    const [error] = parseSync(file, changed(source, file), { showSemanticErrors: true }).errors;
    if (error !== undefined) throw new Error(`fault ${name}: ${file} would not load: ${error.message}`);
  }
  return {
    name: `fault ${name}`,
    enforce: "pre" as const,
    transform(code: string, id: string): string | undefined {
      const edit = edits.find(({ file }) => id.split("?")[0] === PACKAGES + file);
      return edit && changed(code, edit.file);
    },
  };
}
