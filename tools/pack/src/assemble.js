/** Joins the compiled packages of a workspace into the folder `dist` of the package `sealane`. */
import { spawnSync } from "node:child_process";
import * as fs from "node:fs";
import { dirname, join, relative, sep } from "node:path";
import { writeEntries } from "./entries.js";
import { COMMONJS, commonPlaceOf, readParts, withRelativeImports } from "./layout.js";

const STEP_MS_MAX = 30 * 60_000;

/**
 * @param {string} workspace - It must be built.
 * @param {string} root - The root of the package.
 */
export function assemble(workspace, root) {
  const parts = readParts(workspace);
  fs.rmSync(join(root, "dist"), { recursive: true, force: true });
  for (const part of parts) addPart(part, parts, workspace, root);
  fs.writeFileSync(join(root, COMMONJS, "package.json"), '{ "type": "commonjs" }\n');
  writeEntries(root, parts);
  const bundling = spawnSync(process.execPath, [join(workspace, "tools/pack/src/bundle.js"), root], {
    stdio: ["ignore", process.stderr, process.stderr],
    timeout: STEP_MS_MAX,
  });
  if (bundling.status !== 0)
    throw new Error("Sealane cannot be built: its modules cannot be bundled", { cause: bundling.error });
}

/**
 * @param {import("./layout.js").Part} part
 * @param {readonly import("./layout.js").Part[]} parts
 * @param {string} from - The built workspace.
 * @param {string} to - The root of the package.
 */
function addPart({ source, target, manifest }, parts, from, to) {
  const { name, version, sideEffects, files = [], bin = {} } = manifest;
  for (const folder of files.filter((each) => /^\w+$/.test(each) && each !== "src")) {
    for (const item of fs.readdirSync(join(from, source, folder), { recursive: true, withFileTypes: true })) {
      if (!item.isFile() || /\.(map|tsbuildinfo)$/.test(item.name)) continue;
      const original = join(item.parentPath, item.name);
      const file = [target, ...relative(join(from, source), original).split(sep)].join("/");
      const bytes = fs.readFileSync(original);
      const isCode = folder === "dist" && /\.(js|d\.ts)$/.test(file);
      const content = isCode ? withRelativeImports(String(bytes), file, parts) : bytes;
      // TypeScript lets CommonJS import only types that are CommonJS themselves.
      for (const place of isCode && file.endsWith(".d.ts") ? [file, commonPlaceOf(file)] : [file]) {
        fs.mkdirSync(dirname(join(to, place)), { recursive: true });
        fs.writeFileSync(join(to, place), content);
      }
    }
  }
  for (const file of files.filter((each) => each.endsWith(".py")))
    fs.copyFileSync(join(from, source, file), join(to, target, file));
  for (const file of Object.values(bin)) fs.chmodSync(join(to, target, file), 0o755);
  // The command reads its version here, and bundlers read what they may leave out.
  const text = JSON.stringify({ name, version, type: "module", sideEffects }, undefined, 2);
  fs.writeFileSync(join(to, target, "package.json"), `${text}\n`);
}
