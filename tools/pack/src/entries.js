/** Writes the small files to which the pattern in the package.json of `sealane` leads. */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { BUNDLE, COMMONJS, commonPlaceOf, entryPoints, fitsPattern, formsOf, importPath, typesOf } from "./layout.js";

/**
 * @param {string} root - The root of the package.
 * @param {readonly import("./layout.js").Part[]} parts
 */
export function writeEntries(root, parts) {
  for (const { path, file, bundled: name } of entryPoints(parts).filter(fitsPattern)) {
    const [module, bundled, commonjs] = formsOf(path);
    const repeat = (/** @type {string} */ from) => `export * from ${from};\n`;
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
