/** Checks that every test runs, and that its file's name alone says when. */
import path from "node:path";
import { tierOf } from "@sealane/test-support/tiers";
import type { Repository, Violation } from "./repository.js";

/** Names that one test runner or another takes for a test. */
const TEST_NAME = /\.(tests?|spec)\./;
const DECLARES_TESTS = /^import \{[^}]*\b(test|it|describe)\b[^}]*\} from ["'](vitest|node:test)["']/m;
/** The test of the installation runs the tests of a new project. */
const TEMPLATE = "apps/create/template/";
/** The last form imports `env` itself, and so hides what it reads. */
const READS_SETTING =
  /(?:(?:process|import\.meta)\.env(?:\.|\[["'])|import \{[^}]*\b(?=env\b[^}]*\} from "node:process"))(\w+)|\{([^{}]+)\} = process\.env/g;
/** These say where something is, or which cases to try. None says how many. */
const SETTINGS =
  /^(PATH|NODE_OPTIONS|DOWNLOAD_CA_CERTS|FAULT|MACHINE|BANK_API_KEY|X|SEALANE_(SEED|SHOTS|SCREENSHOTS))$/;

/**
 * Finds test files that no command runs.
 * @param listed - The tier in which Vitest finds each file.
 */
export function checkTiers(repository: Repository, listed: ReadonlyMap<string, string>): readonly Violation[] {
  const used = namedFiles(repository);
  const violations: Violation[] = [];
  for (const [file, text] of repository) {
    if (file.startsWith(TEMPLATE) || !/\.[cm]?[jt]sx?$/.test(file)) continue;
    if (listed.has(file) && listed.get(file) === tierOf(file)) continue;
    // A helper may declare tests for the files that import it.
    if (TEST_NAME.test(path.posix.basename(file)) || (DECLARES_TESTS.test(text) && !used.has(withoutExtension(file)))) {
      violations.push(`${file}: it is in no tier. Name it x.test.ts, x.long.test.ts or x.deep.test.ts, in src or test`);
    }
  }
  const parts = [...listed].filter(([, tier]) => tier === "deep").map(([file]) => path.posix.basename(file));
  const twice = parts.filter((part, index) => parts.indexOf(part) !== index);
  return [...violations, ...twice.map((part) => `${part}: two parts of the deep run have this name`)];
}

/** The files that another one imports, or names by a relative path, without their extensions. */
function namedFiles(repository: Repository): ReadonlySet<string> {
  const named = [...repository].flatMap(([file, text]) =>
    [...text.matchAll(/"((?:\.\.?|test)\/[\w./-]+)"/g)].map(([, to = ""]) => path.posix.join(file, "..", to)),
  );
  return new Set(named.map(withoutExtension));
}

function withoutExtension(file: string): string {
  return file.replace(/\.\w+$/, "");
}

/** Finds tests that could run more or less, depending on the environment. */
export function checkTestSettings(repository: Repository): readonly Violation[] {
  const violations: Violation[] = [];
  for (const [file, text] of repository) {
    if (!/(\/test\/.*|\.test)\.[jt]s$/.test(file) || file.endsWith("/check-tests.test.ts")) continue;
    for (const [, single, several = ""] of text.matchAll(READS_SETTING)) {
      const names = single === undefined ? (several.match(/(?<=^\s*|,\s*)\w+/g) ?? []) : [single];
      for (const name of names) if (!SETTINGS.test(name)) violations.push(`${file}: a test must not read ${name}`);
    }
  }
  return violations;
}
