/** Writes the small files to which the pattern in the package.json of `sealane` leads. */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { BUNDLE, COMMONJS, commonPlaceOf, entryPoints, formsOf, importPath, typesOf } from "./layout.js";

/**
 * @param {string} root - The root of the package.
 * @param {readonly import("./layout.js").Part[]} parts
 * @param {ReadonlySet<string | undefined>} withDefault - The bundles that have a default export.
 */
export function writeEntries(root, parts, withDefault) {
  for (const { path, file, bundled: name } of entryPoints(parts)) {
    if (name === undefined || path === ".") continue;
    const [module, bundled, commonjs] = formsOf(path);
    // `export *` leaves out the default export.
    const names = withDefault.has(name) ? ["*", "{ default }"] : ["*"];
    const repeat = (/** @type {string} */ from) => names.map((each) => `export ${each} from ${from};\n`).join("");
    const texts = {
      [module]: repeat(importPath(module, file)),
      [typesOf(module)]: repeat(importPath(module, file)),
      [commonPlaceOf(typesOf(module))]: repeat(importPath(module, file)),
      [bundled]: repeat(importPath(bundled, `${BUNDLE}/${name}.js`)),
      [commonjs]: `module.exports = require(${importPath(commonjs, `${COMMONJS}/${name}.js`)});\n`,
    };
    for (const [place, text] of Object.entries(texts)) {
      mkdirSync(dirname(join(root, place)), { recursive: true });
      writeFileSync(join(root, place), text);
    }
  }
}
