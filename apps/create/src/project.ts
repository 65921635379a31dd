/** Copies the template into a new folder, with the name of the project and a copy of Sealane. */
import { mkdir, open, readdir, readFile, rm } from "node:fs/promises";
import { basename, dirname, join, relative, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { packSealane } from "./vendor.js";

export { findSealane } from "./vendor.js";

const TEMPLATE = fileURLToPath(new URL("../template", import.meta.url));
/** What may already be in the folder. */
const HARMLESS = new Set([".git", ".DS_Store", "Thumbs.db", "desktop.ini", ".directory", ".idea", ".vscode"]);

/**
 * @param sealane - The folder of the package `sealane`. The project gets it as a file in `vendor`.
 * Without it, the project names a version of a registry.
 * @throws {ProjectError} when the folder contains something, or cannot be written.
 */
export async function makeProject(folder: string, sealane: string | undefined): Promise<void> {
  const path = resolve(folder);
  /** The files and folders that this call has made. */
  const made: string[] = [];
  try {
    const [other] = (await namesIn(path)).filter((name) => !HARMLESS.has(name));
    if (other !== undefined) {
      throw new ProjectError(`The folder ${folder} is not empty: it has ${other}. Choose another name.`);
    }
    for (const [name, content] of await filesOf(basename(path), sealane)) {
      const file = join(path, name);
      const first = await mkdir(dirname(file), { recursive: true });
      if (first !== undefined) made.push(first);
      const handle = await open(file, "wx");
      made.push(file);
      try {
        await handle.writeFile(content);
      } finally {
        await handle.close();
      }
    }
  } catch (cause) {
    if (cause instanceof ProjectError) throw cause;
    // A part of a project looks like a project, and would block the next attempt.
    for (const each of made) await rm(each, { recursive: true, force: true }).catch(() => undefined);
    throw new ProjectError(`The project cannot be written. ${(cause as Error).message}.`, { cause });
  }
}

/** Says what to type after `makeProject`. */
export function nextSteps(folder: string, packageManager: string): string {
  const steps = [`${packageManager} install`, `${packageManager} run dev`];
  if (folder !== ".") steps.unshift(`cd ${/^[\w./-]+$/.test(folder) ? folder : quoted(folder)}`);
  return `The project is ready. Now run:\n\n${steps.map((step) => `  ${step}`).join("\n")}\n`;
}

/** All shells know double quotes, but most of them still expand some characters there. */
function quoted(text: string): string {
  // On Windows, only cmd keeps single quotes, and a name there has no double quote.
  if (process.platform === "win32" && process.env.PROMPT !== undefined && !/[$`]/.test(text)) return `"${text}"`;
  return /["$`!]|\\(\\|$)/.test(text) ? `'${text.replaceAll("'", "'\\''")}'` : `"${text}"`;
}

async function namesIn(path: string): Promise<readonly string[]> {
  try {
    return await readdir(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return [];
    throw error;
  }
}

/** Returns the files of the project, by their paths. */
async function filesOf(
  folderName: string,
  sealane: string | undefined,
): Promise<ReadonlyMap<string, string | Uint8Array>> {
  const name = nameOf(folderName);
  const files = new Map<string, string | Uint8Array>();
  const packed = sealane === undefined ? undefined : await packSealane(sealane);
  if (packed !== undefined) files.set(`vendor/${packed.name}`, packed.bytes);
  for (const item of await readdir(TEMPLATE, { recursive: true, withFileTypes: true })) {
    if (!item.isFile()) continue;
    const path = relative(TEMPLATE, join(item.parentPath, item.name));
    let text = (await readFile(join(TEMPLATE, path), "utf8")).replaceAll("my-app", name);
    if (path === "package.json" && packed !== undefined) {
      text = text.replace(/"sealane": "[^"]+"/, `"sealane": "file:vendor/${packed.name}"`);
    }
    // npm does not publish files with the name ".gitignore".
    files.set(path === "gitignore" ? ".gitignore" : path, text);
  }
  return files;
}

/** npm accepts only some characters in the name of a package. */
function nameOf(folderName: string): string {
  const words = folderName.toLowerCase().match(/[a-z0-9]+/g);
  return words?.join("-") ?? "my-app";
}

/** The project cannot be made. The message says why, and what to do. */
export class ProjectError extends Error {
  override readonly name = "ProjectError";
}
