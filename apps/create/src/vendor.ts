/**
 * Packs the package `sealane` that this code belongs to. A new project depends on that file, so it
 * installs without a registry that has Sealane, and gets the very release that made it.
 */
import { execFile } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { cp, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";

/** In a clone, npm builds the package first. */
const PACK_MS_MAX = 30 * 60_000;

/** Returns the folder of `sealane`: the package or clone around this file, or the one beside it. */
export function findSealane(): string | undefined {
  const around = fileURLToPath(new URL("../../..", import.meta.url));
  const manifest = join(around, "package.json");
  if (existsSync(manifest) && JSON.parse(readFileSync(manifest, "utf8")).name === "sealane") return around;
  try {
    return dirname(createRequire(import.meta.url).resolve("sealane/package.json"));
  } catch {
    return undefined; // `create-sealane` was installed alone
  }
}

export async function packSealane(folder: string): Promise<{ readonly name: string; readonly bytes: Uint8Array }> {
  const manifest = JSON.parse(await readFile(join(folder, "package.json"), "utf8"));
  const work = await mkdtemp(join(tmpdir(), "sealane-init-"));
  try {
    const isClone = existsSync(join(folder, "pnpm-workspace.yaml"));
    const from = isClone ? folder : join(work, "package");
    if (!isClone) {
      // An installed package is built already, and lacks the files that its scripts need.
      const { scripts: _, devDependencies: __, bundleDependencies: ___, ...rest } = manifest;
      for (const name of [...manifest.files, "README.md", "LICENSE"]) {
        await cp(join(folder, name), join(from, name), { recursive: true });
      }
      await writeFile(join(from, "package.json"), JSON.stringify(rest, undefined, 2));
    }
    const env = { ...process.env, npm_config_pack_destination: work };
    const options = { cwd: from, env, timeout: PACK_MS_MAX, shell: process.platform === "win32" };
    await promisify(execFile)("npm", ["pack", "--loglevel=error"], options);
    const name = `sealane-${manifest.version}.tgz`;
    return { name, bytes: await readFile(join(work, name)) };
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}
