/**
 * Checks comments and documents: every reference must lead somewhere, and no line may be too wide.
 */
import path from "node:path";
import type { Repository, Violation } from "./repository.js";

/** Columns of comments and prose. Code may be as wide as the formatter allows. */
const PROSE_COLUMNS_MAX = 100;

const SECTION = /§\s?\d+(?:\.\d+)*/g;
/** The name of a text, then one or more of its sections: `docs/spec/ledger.md §3.2 and §4`. */
const CITATION =
  /([\w./-]+\.md\)?|(?:RFC|SEC|SP|FIPS|ISO|X\.)[\w. -]*?|Noise rev\. \d+|Web Cryptography API|Ongaro's dissertation|Raft paper),? (§\s?\d+(?:\.\d+)*(?:(?:,? and |, |,? or | to |–)§\s?\d+(?:\.\d+)*)*)/g;

/** Finds cited sections that our documents do not have, and sections without a document's name. */
export function checkCitations(repository: Repository): readonly Violation[] {
  const violations: Violation[] = [];
  for (const [file, text] of repository) {
    if (isOwnExample(file)) continue;
    const joined = text.replace(/\n[ \t]*(?:\/\/|\*(?!\/))?[ \t]*/g, " ");
    const rest = joined.replace(CITATION, (_, name: string, sections: string) => {
      if (!/\.md\)?$/.test(name)) return ""; // a published standard
      const document = resolveDocument(repository, file, name.replace(/\)$/, ""));
      for (const section of sections.match(SECTION) ?? []) {
        if (document === undefined) violations.push(`${file}: there is no document ${name}`);
        else if (!hasSection(repository.get(document) ?? "", section)) {
          violations.push(`${file}: ${document} has no ${section}`);
        }
      }
      return "";
    });
    for (const { 0: section, index } of rest.matchAll(SECTION)) {
      // A specification may speak of its own sections.
      if (file.startsWith("docs/spec/") && hasSection(text, section)) continue;
      violations.push(`${file}: ${section} of which text? "${rest.slice(Math.max(0, index - 40), index + 10)}"`);
    }
  }
  return violations;
}

function resolveDocument(repository: Repository, file: string, name: string): string | undefined {
  return [name, path.posix.join(path.posix.dirname(file), name)].find((candidate) => repository.has(candidate));
}

function hasSection(document: string, section: string): boolean {
  const number = section.replace(/§\s?/, "").replaceAll(".", "\\.");
  return new RegExp(`^#+ ${number}\\.? `, "m").test(document);
}

/**
 * Finds links and paths of documents that lead nowhere.
 * @param exists - Whether a path, relative to the root of the repository, is a file or a folder.
 */
export function checkLinks(repository: Repository, exists: (path: string) => boolean): readonly Violation[] {
  const violations: Violation[] = [];
  for (const [file, text] of repository) {
    if (isOwnExample(file)) continue;
    for (const [, name = ""] of text.matchAll(/(?<![\w/.-])(docs\/[\w./-]+\.md)\b/g)) {
      if (!exists(name) && !exists(path.posix.join(path.posix.dirname(file), name))) {
        violations.push(`${file}: there is no ${name}`);
      }
    }
    if (!file.endsWith(".md")) continue;
    // A page names a test by the end of its path. The name `x` stands for any test.
    for (const [, name = ""] of text.matchAll(/`(?!x\.)([a-z][\w./-]*\.test\.ts)`/g)) {
      const isThere = [...repository.keys()].some((each) => `/${each}`.endsWith(`/${name}`));
      if (!isThere) violations.push(`${file}: there is no ${name}`);
    }
    for (const [, link = ""] of withoutCode(text).matchAll(/(?:\]\(|\bsrc(?:set)?=")([^()\s"]+)[")]/g)) {
      if (/^[a-z]+:/.test(link)) continue;
      const [to = "", anchor] = link.split("#");
      const target = to === "" ? file : path.posix.join(path.posix.dirname(file), to);
      if (!exists(target)) violations.push(`${file}: ${link} leads nowhere`);
      else if (anchor !== undefined && !anchorsOf(repository.get(target) ?? "").has(anchor)) {
        violations.push(`${file}: ${link} names no heading`);
      }
    }
  }
  return violations;
}

/** Returns the anchors that hosted Git services give to the headings. */
function anchorsOf(document: string): ReadonlySet<string> {
  const anchors = new Set<string>();
  for (const [, heading = ""] of withoutCode(document).matchAll(/^#+ (.*)$/gm)) {
    const plain = heading
      .replace(/\[([^\]]*)\]\([^)]*\)/g, "$1")
      .trim()
      .toLowerCase();
    const anchor = plain.replace(/[^\p{L}\p{N}\s_-]/gu, "").replace(/\s/g, "-");
    let unique = anchor;
    for (let copy = 1; anchors.has(unique); copy++) unique = `${anchor}-${copy}`;
    anchors.add(unique);
  }
  return anchors;
}

function withoutCode(markdown: string): string {
  return markdown.replace(/^( *)```[\s\S]*?^\1```/gm, "");
}

/**
 * Finds comments and prose that are too wide. Skips tables, code, drawings and single long words.
 */
export function checkWidth(repository: Repository): readonly Violation[] {
  const violations: Violation[] = [];
  for (const [file, text] of repository) {
    const isProse = file.endsWith(".md");
    if (!isProse && !/\.tsx?$/.test(file)) continue;
    let inExample = false;
    for (const [index, line] of text.split("\n").entries()) {
      if (isProse) {
        if (/^\s*```/.test(line)) inExample = !inExample;
      } else if (line.includes("*/")) inExample = false;
      else if (/@example\b/.test(line)) inExample = true;
      if (line.length <= PROSE_COLUMNS_MAX || inExample || line.includes("biome-ignore")) continue;
      const prose = isProse ? /^(?!\|)\s*(.*)/.exec(line) : /^\s*(?:\/\/|\/?\*+) {0,2}(?! )(.*)/.exec(line);
      if (prose?.[1]?.includes(" ") === true) violations.push(`${file}:${index + 1}: ${line.length} columns`);
    }
  }
  return violations;
}

/** This file and its test contain wrong references on purpose. */
function isOwnExample(file: string): boolean {
  return /^tools\/tidy\/src\/checks\/check-texts(\.test)?\.ts$/.test(file);
}
