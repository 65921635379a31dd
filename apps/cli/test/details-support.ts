/** A program with details in a database, and the three verifiers of its reports. */
import { writeFile } from "node:fs/promises";
import { conceal } from "@sealane/embedded";
import { expect } from "vitest";
import { decide } from "../../../packages/receipt/src/page/audit/decide.js";
import { verifyInPython } from "../../../packages/verify/test/python.js";
import { command } from "./fake-io.js";

export class Database {
  rows = new Map();
  /** How many digests each query had. */
  readonly queries: number[] = [];
  readonly details = (digests: string[]) => {
    this.queries.push(digests.length);
    return digests.flatMap((digest) => this.rows.get(digest) ?? []);
  };

  /** @returns the digest. */
  async append(log, value: unknown, options = {}): Promise<string> {
    const { row, details } = conceal(value);
    this.rows.set(row.digest, row);
    await log.append({ action: "login", details }, options);
    return row.digest;
  }

  async erase(log, digests: readonly string[]): Promise<void> {
    await log.noteErasure({ digests }, { as: "dpo" });
    for (const digest of digests) this.rows.delete(digest);
  }

  async report(log, options = {}): Promise<string> {
    return new Response(await log.report({ details: this.details, ...options })).text();
  }
}

/** Checks that the command, Python and the page agree. The page has no flags but a policy. */
export async function judged(
  at: (name: string) => string,
  file: string,
  certificate: string,
  { flags = [] as string[], policy = undefined as string | undefined } = {},
) {
  const texts = { "report.html": file, "trusted.pem": certificate, "policy.txt": policy ?? "" };
  for (const [name, text] of Object.entries(texts)) await writeFile(at(name), text);
  const words = [at("report.html"), "--service-cert", at("trusted.pem"), "--list", ...flags];
  if (policy !== undefined) words.push("--policy", at("policy.txt"));
  const { code, out, err } = await command(["verify", ...words, "--json"]);
  const [verdict, ...rows] = out.flatMap((text) => text.split("\n")).map((line) => JSON.parse(line));
  const [python] = verifyInPython([words], at(""));
  const { result, details } = verdict;
  expect([python.result, python.exitCode, python.details], python.reason).toEqual([result, code, details]);
  expect(python.rows.map((row) => row.details)).toEqual(rows.map((row) => row.details));
  expect(code).toBe(result === "proven" ? 0 : 1);
  const page = await decide(file, {
    carried: "",
    certificate: { name: "service.pem", content: certificate },
    policy: policy === undefined ? undefined : { name: "policy.txt", content: policy },
  });
  if (flags.length === 0) expect(page.result).toBe(result);
  if (details !== undefined) {
    expect([python.level, /; details of [^(]*/.exec(python.title)?.[0]]).toEqual([
      verdict.level,
      /; details of [^(]*/.exec(verdict.title)?.[0],
    ]);
    if (flags.length === 0) expect(page.title).toBe(verdict.title);
  }
  const states = rows.flatMap((row) => row.details?.state ?? []);
  return { ...verdict, rows, states, page, err, words };
}

/** The lines of a file with details, by their kind. */
export function partsOf(file: string) {
  const lines = file.slice(file.indexOf("<div hidden><plaintext>\n")).split("\n");
  return {
    texts: lines.filter((line) => line.startsWith('{"salt"')),
    notices: lines.filter((line) => line.includes('"format":"sealane/proof/')),
  };
}
