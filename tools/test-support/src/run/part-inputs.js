/**
 * Finds the files that can change the result of a part of the deep run. In doubt, a file counts.
 *
 * A part uses whole packages: its own, and all that those depend on. Turbo's hashes end there. But
 * tests also start other programs, share helpers across packages, and read pages of the manual. So
 * this follows every path that the part's code spells out.
 */
import { createHash } from "node:crypto";
import { posix } from "node:path";

/** @typedef {ReadonlyMap<string, Buffer>} Files The content of each file, by its path from the root. */

const PACKAGE = /^(bench|deploy|(?:packages|apps|examples|tools)\/[\w-]+)(?:\/|$)/;
const CODE = /\.[cm]?[jt]sx?$/;
const COMMENT = /^ *(\/\/|\/\*\*|\* ).*/gm;
const PAGE = /^docs\/|\.md$/;
/** A path in quotes. If it has a variable, the match ends before that. */
const QUOTED = /(?<=["'`])[\w@./-]+(?=["'`]|(\$\{))/g;
/** All tests load this package. It names the root only to find its way, so its paths do not count. */
const SUPPORT = "tools/test-support";
/** These make the bundled command, which the support exports as `SEALANE`. */
const COMMAND = ["tools/pack", "apps/cli"];
/** This file changes only the order of the parts. */
const TIMES = "tools/test-support/src/run/slow-files.txt";

/**
 * @param {Files} files
 * @param {string} commit - It counts only for a part that asks git for it.
 * @returns {(part: string) => string} The hash of all inputs of a part, in hex.
 */
export function hasherOf(files, commit) {
  const sha256 = (/** @type {Buffer | string} */ data) => createHash("sha256").update(data).digest("hex");
  const digests = new Map([...files].map(([path, content]) => [path, sha256(content)]));
  const inputsOf = inputsIn(files);
  return (part) => {
    const { paths, usesCommit } = inputsOf(part);
    return sha256(JSON.stringify([usesCommit && commit, paths.map((path) => [path, digests.get(path)])]));
  };
}

/**
 * @param {Files} files
 * @returns {(part: string) => { paths: string[], usesCommit: boolean }} It takes the path of a test.
 */
function inputsIn(files) {
  const all = [...files.keys()].sort();
  const textOf = (/** @type {string} */ path) => files.get(path)?.toString() ?? "";
  const manifests = all.filter((path) => path === `${packageOf(path)}/package.json`);
  const folderOf = new Map(manifests.map((path) => [JSON.parse(textOf(path)).name, posix.dirname(path)]));
  const folders = new Set(all.map(posix.dirname));
  // A loop over a set also visits what is added meanwhile.
  for (const folder of folders) folders.add(posix.dirname(folder));
  const below = once((folder) => all.filter((path) => folder === "." || path.startsWith(`${folder}/`)));

  /** The packages, files and folders that a file names. */
  const namesIn = once((path) => {
    const own = packageOf(path);
    const found = { packages: new Set([own]), files: new Set(), folders: new Set() };
    const text = CODE.test(path) && own !== SUPPORT ? textOf(path).replace(COMMENT, "") : "";
    if (/\bSEALANE\b/.test(text)) for (const folder of COMMAND) found.packages.add(folder);
    for (const [quoted, variable] of text.matchAll(QUOTED)) {
      const word = variable === undefined ? quoted : quoted.replace(/[^/]*$/, "");
      found.packages.add(folderOf.get(/^(@[^/]+\/)?[^/]*/.exec(word)?.[0]));
      if (word === "" || word.startsWith("/")) continue;
      const from = (/** @type {string} */ base) => posix.join(base, word).replace(/\/$/, "");
      // A program that a test starts runs in the root, or in the test's package.
      if (own !== undefined && files.has(from(own))) found.files.add(from(own));
      for (const target of [from(posix.dirname(path)), ...(/^\w.*\//.test(word) ? [from(".")] : [])]) {
        const source = target.replace("/dist/", "/src/").replace(/\.js$/, ".ts");
        const file = [target, source, `${source}x`].find((each) => files.has(each));
        if (file !== undefined) found.files.add(file);
        else if (packageOf(target) === own) continue;
        else if (folders.has(target)) found.folders.add(target);
        if (files.has(`${packageOf(target)}/package.json`)) found.packages.add(packageOf(target));
      }
    }
    return found;
  });

  return (part) => {
    const packages = new Set();
    const named = new Set([part]);
    function use(/** @type {string | undefined} */ folder) {
      if (folder === undefined || packages.has(folder)) return;
      packages.add(folder);
      const { dependencies, devDependencies, peerDependencies } = JSON.parse(textOf(`${folder}/package.json`) || "{}");
      for (const name in { ...dependencies, ...devDependencies, ...peerDependencies }) use(folderOf.get(name));
      for (const path of below(folder)) if (isProduct(path.slice(folder.length))) named.add(path);
    }
    use(SUPPORT);
    for (const path of named) {
      const found = namesIn(path);
      for (const folder of found.packages) use(folder);
      // Some dependencies name the root to copy or bundle packages, which they declare.
      const isDependency = packageOf(path) !== packageOf(part) && path.includes("/src/");
      for (const file of [...found.files, ...(isDependency ? [] : [...found.folders].flatMap(below))]) named.add(file);
    }
    const isUsed = (/** @type {string} */ path) =>
      named.has(path) || (packageOf(path) === undefined ? !PAGE.test(path) : packages.has(packageOf(path)));
    const paths = all.filter((path) => path !== TIMES && isUsed(path));
    return { paths, usesCommit: textOf(part).includes('"rev-parse"') };
  };
}

/** @param {string} path */
function packageOf(path) {
  return PACKAGE.exec(path)?.[1];
}

/** Tests and their settings run only if the part names them. @param {string} path - Within a package. */
function isProduct(path) {
  return path.lastIndexOf("/") > 0 && !/\/test\/|\.test\./.test(path);
}

/**
 * Remembers the results of a function, because a hundred parts ask about the same files.
 * @template T
 * @param {(key: string) => T} compute
 * @returns {(key: string) => T}
 */
function once(compute) {
  const known = new Map();
  return (key) => known.get(key) ?? known.set(key, compute(key)).get(key);
}
