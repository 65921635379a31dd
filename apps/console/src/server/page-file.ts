/** Reads the files of the built page. */
import { readFile } from "node:fs/promises";

/** The build creates it. This relative path works from `src` and from `dist`. */
const PAGE = new URL("../../dist/page/", import.meta.url);
const FILES: ReadonlyMap<string, readonly [name: string, type: string]> = new Map([
  ["/", ["index.html", "text/html; charset=utf-8"]],
  ["/console.js", ["console.js", "text/javascript; charset=utf-8"]],
  ["/console.css", ["console.css", "text/css; charset=utf-8"]],
  ["/icon.svg", ["icon.svg", "image/svg+xml"]],
]);

/**
 * @param path - The path of a request, such as `/`.
 * @returns undefined if the page has no such file.
 */
export async function pageFile(
  path: string,
): Promise<{ readonly type: string; readonly bytes: Uint8Array } | undefined> {
  const [name, type] = FILES.get(path) ?? [];
  if (name === undefined || type === undefined) return undefined;
  const bytes = await readFile(new URL(name, PAGE)).catch((cause: unknown) => {
    throw new Error("the page of the console is not built. Run pnpm build first", { cause });
  });
  return { type, bytes };
}
