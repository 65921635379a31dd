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
const SUPPORT = "tools/tidy";
/** These make the bundled command, which the support exports as `SEALANE`. */
const COMMAND = ["tools/pack", "apps/cli"];
/** This file changes only the order of the parts. */
const TIMES = "tools/tidy/src/run/slow-files.txt";

/**
 * @param {Files} files
 * @param {string} part - The path of its test file.
 * @returns {{ paths: string[], usesCommit: boolean }}
 */
export function inputsOf(files, part) {
  const all = [...files.keys()].sort();
  const textOf = (/** @type {string} */ path) => files.get(path)?.toString() ?? "";
  const manifests = all.filter((path) => path === `${packageOf(path)}/package.json`);
  const folderOf = new Map(manifests.map((path) => [JSON.parse(textOf(path)).name, posix.dirname(path)]));
  const folders = new Set(all.map(posix.dirname));
  for (const folder of folders) folders.add(posix.dirname(folder));
  const packages = new Set();
  // A loop over a set also visits what is added meanwhile.
  const named = new Set([part]);
  let usesCommit = false;

  function usePackage(/** @type {string | undefined} */ folder) {
    if (folder === undefined || packages.has(folder)) return;
    packages.add(folder);
    const { dependencies, devDependencies, peerDependencies } = JSON.parse(textOf(`${folder}/package.json`) || "{}");
    for (const name in { ...dependencies, ...devDependencies, ...peerDependencies }) usePackage(folderOf.get(name));
    for (const path of all) if (path.startsWith(`${folder}/`) && isProduct(path.slice(folder.length))) named.add(path);
  }

  /** @param {string} target - A file, a built file or a folder. @param {string} from */
  function usePath(target, from) {
    const source = target.replace("/dist/", "/src/").replace(/\.js$/, ".ts");
    const file = [target, source, `${source}x`].find((path) => files.has(path));
    if (file !== undefined) return void named.add(file);
    if (packageOf(target) === packageOf(from)) return;
    if (files.has(`${packageOf(target)}/package.json`)) usePackage(packageOf(target));
    // Some dependencies name the root to copy or bundle packages, which they declare.
    if (packageOf(from) !== packageOf(part) && from.includes("/src/")) return;
    if (folders.has(target))
      for (const path of all) if (target === "." || path.startsWith(`${target}/`)) named.add(path);
  }

  usePackage(SUPPORT);
  for (const path of named) {
    const own = packageOf(path);
    usePackage(own);
    if (!CODE.test(path) || own === SUPPORT) continue;
    const text = textOf(path).replace(COMMENT, "");
    if (/\bSEALANE\b/.test(text)) COMMAND.forEach(usePackage);
    usesCommit ||= path === part && text.includes('"rev-parse"');
    for (const [quoted, variable] of text.matchAll(QUOTED)) {
      const word = variable === undefined ? quoted : quoted.replace(/[^/]*$/, "");
      usePackage(folderOf.get(/^(@[^/]+\/)?[^/]*/.exec(word)?.[0]));
      if (word === "" || word.startsWith("/")) continue;
      const from = (/** @type {string} */ base) => posix.join(base, word).replace(/\/$/, "");
      usePath(from(posix.dirname(path)), path);
      // A program that a test starts runs in the root, or in the test's package.
      if (/^\w.*\//.test(word)) usePath(from("."), path);
      if (own !== undefined && files.has(from(own))) named.add(from(own));
    }
  }
  const isUsed = (/** @type {string} */ path) =>
    named.has(path) || (packageOf(path) === undefined ? !PAGE.test(path) : packages.has(packageOf(path)));
  return { paths: all.filter((path) => path !== TIMES && isUsed(path)), usesCommit };
}

/**
 * @param {Files} files
 * @param {string} commit - It counts only for a part that asks git for it.
 * @returns {(part: string) => string} The hash of all inputs of a part, in hex.
 */
export function hasherOf(files, commit) {
  const sha256 = (/** @type {Buffer | string} */ data) => createHash("sha256").update(data).digest("hex");
  const digests = new Map([...files].map(([path, content]) => [path, sha256(content)]));
  return (part) => {
    const { paths, usesCommit } = inputsOf(files, part);
    return sha256(JSON.stringify([usesCommit && commit, paths.map((path) => [path, digests.get(path)])]));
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
