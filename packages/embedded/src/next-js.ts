/** Warns of two ways in which Next.js harms a folder without a word. */
import { isAbsolute, relative, resolve, sep } from "node:path";

const warned = new Set<string>();

/** @param path - As the program has given it. */
export function warnInNext(path: string): void {
  // Next.js sets one of these in each of its processes.
  if ((process.env.NEXT_RUNTIME ?? process.env.NEXT_PHASE) === undefined || warned.has(path)) return;
  const danger = dangerFor(path);
  if (danger === undefined) return;
  warned.add(path);
  process.emitWarning(danger, "Sealane");
}

function dangerFor(path: string): string | undefined {
  if (resolve(path).split(sep).includes(".next"))
    return `the next build will delete the ledger in ${resolve(path)}. Give \`open\` a folder outside .next`;
  const within = relative(".", path);
  if (!isAbsolute(path) || within.startsWith("..") || isAbsolute(within)) return undefined;
  const harm = "Next.js copies that ledger and its private keys into its build, or fails on its sockets";
  const advice = `Write "./${within.replaceAll(sep, "/")}", or read the path from a variable of the environment`;
  return `if the path ${path} comes from process.cwd(), ${harm}. ${advice}`;
}
