/**
 * Packs what `pnpm build` has assembled. It has the files of `npm pack`, without a second build.
 */
import { cp, mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { readManifest } from "../src/layout.js";
import { ROOT, sh } from "./machine.js";

/** @returns the path of the packed file. */
export async function packBuilt(folder: string): Promise<string> {
  const { scripts: _, devDependencies: __, bundleDependencies: ___, ...manifest } = readManifest(ROOT);
  await mkdir(folder, { recursive: true });
  await cp(join(ROOT, "tools/pack/dist/dist"), join(folder, "dist"), { recursive: true });
  for (const name of ["README.md", "LICENSE", "CHANGELOG.md"]) await cp(join(ROOT, name), join(folder, name));
  await writeFile(join(folder, "package.json"), JSON.stringify(manifest, undefined, 2));
  return join(folder, (await sh("npm pack --loglevel=error", { cwd: folder })).trim());
}
