import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { LedgerError } from "@sealane/ledger";
import { afterAll, expect, test } from "vitest";
import { FaultError } from "../../base/errors.js";
import type { NodeEvent } from "../../base/events.js";
import { asNodeError } from "../shared/errors.js";
import { Problems } from "../shared/problems.js";
import { settingsOf } from "../start/options.js";
import { readWebCertificate } from "../web-certificate.js";
import { isHostPath, readBesideHost } from "./host-files.js";
import { outlineOf, quietError } from "./outline.js";
import { forbiddenIn } from "./process-rules.js";

const SECRET = "pin4711";
const dir = mkdtempSync(join(tmpdir(), "sealane-protected-"));
afterAll(() => rmSync(dir, { recursive: true }));
const data = join(dir, "data");
mkdirSync(join(data, "sub"), { recursive: true });
for (const file of ["image.js", "data/host.js"]) writeFileSync(join(dir, file), file);
symlinkSync("../image.js", join(data, "out.js"));
symlinkSync("data/out.js", join(dir, "through.js"));
symlinkSync(join(data, "sub"), join(dir, "sub"));
symlinkSync("image.js", join(dir, "beside.js"));
symlinkSync("loop", join(dir, "loop"));

function thrownIn(run: () => unknown): unknown {
  try {
    return run();
  } catch (error) {
    return error;
  }
}

/** On Windows an outline leaves out the places that Vitest gives for a test. */
const FIRST_PLACE =
  process.platform === "win32" ? /^SyntaxError\n/ : /^SyntaxError\n {4}at \S+protected.test.ts:\d+:\d+/;

test.each<[string, unknown, RegExp]>([
  ["a message", thrownIn(() => BigInt(SECRET)), FIRST_PLACE],
  ["a cause", new Error("a", { cause: new RangeError(SECRET) }), /^Error, because of RangeError\n/],
  ["a text", SECRET, /^a value of the type string$/],
  ["a name and a code", Object.assign(new Error("a"), { name: SECRET, code: SECRET }), /^Error\n/],
  ["an error of the system", Object.assign(new Error(SECRET), { code: "EIO" }), /^Error \[EIO\]\n/],
  ["a function's name", thrownIn({ [SECRET]: () => new Error("a") }[SECRET]), /^Error\n {4}at /],
  ["a false frame", Object.assign(new Error(`a\n    at /${SECRET}:1:1`), { message: "a" }), /^Error\n/],
  ["a getter", Object.defineProperty(new Error("a"), "cause", { get: () => BigInt(SECRET) }), /cannot be read/],
])("an outline does not quote %s", (_what, thrown, outline) => {
  expect(outlineOf(thrown)).toMatch(outline);
  expect(outlineOf(thrown)).not.toContain(SECRET);
});

test("a node that stops keeps its message only if no other code has a part in it", () => {
  const stopped = (cause: Error) => quietError(asNodeError(new FaultError("ledger-damaged", cause.message, { cause })));
  expect(stopped(new LedgerError("bad-signature", "entry 7 is forged")).message).toBe("entry 7 is forged");
  for (const cause of [new TypeError(SECRET), new LedgerError("bad-map", SECRET)]) {
    expect(stopped(cause)).toMatchObject({ code: "fault", message: expect.stringContaining(cause.name) });
    expect(stopped(cause).message).not.toContain(SECRET);
    expect(stopped(cause).cause).toBeUndefined();
  }
});

test.each(["ENOTDIR", "ELOOP", "EACCES", "EIO"])("a file that fails with %s is not called a bug", (code) => {
  const error = Object.assign(new Error(`${code}: open 'backup/ledger'`), { code });
  expect(quietError(asNodeError(error)).message).toBe(`The node cannot use its files: ${code}: open 'backup/ledger'.`);
});

test.each([
  ["snp", false],
  ["virtual", true],
] as const)("with %s, it is %s that events quote data", (type, quotes) => {
  const events: NodeEvent[] = [];
  const options = { dataDir: data, service: { type: "resume" }, attestation: { type } } as const;
  const { observer } = settingsOf({ ...options, observer: (event) => events.push(event) });
  const traceparent = `00-${"a".repeat(32)}-${"b".repeat(16)}-01`;
  new Problems(observer).failed("read", new TypeError(SECRET));
  for (const event of [
    { type: "asked", id: 1, route: "GET /:key", path: SECRET, traceparent },
    { type: "asked", id: 2, route: "GET /:key", traceparent: SECRET, tracestate: SECRET },
    { type: "snapshot-skipped", name: "a", why: SECRET },
    { type: "snapshot-failed", seqno: 1, problem: "bad-map", message: SECRET },
    { type: "issuer", issuer: "a", state: "failed", problem: SECRET },
    { type: "shed", count: 1, added: SECRET },
  ])
    observer?.({ ...event, atMs: 0 } as NodeEvent);
  expect(events.map((event) => JSON.stringify(event).includes(SECRET))).toEqual(Array(7).fill(quotes));
  expect(events.slice(0, 2)).toMatchObject([{ what: "read" }, { route: "GET /:key", traceparent }]);
});

test("a node under SEV-SNP takes no ledger secrets from its caller", () => {
  const service = { type: "restore", ledgerSecrets: [{}] } as never;
  expect(() => settingsOf({ dataDir: data, service, attestation: { type: "snp" } })).toThrow(/host may know/);
});

// Attested nodes run only on Linux, and Windows treats links in another way.
test.skipIf(process.platform === "win32").each([
  ["data/host.js", true],
  ["data/missing.js", true],
  ["data/out.js", true],
  ["through.js", true],
  ["sub/../host.js", true],
  ["missing/../data/host.js", true],
  ["image.js", false],
  ["beside.js", false],
  ["data2/a.js", false],
  ["loop", false],
])("that the host chooses %s is %s", async (path, isHosts) => {
  expect(await isHostPath(`${dir}/${path}`, data)).toBe(isHosts);
});

test.skipIf(process.platform === "win32")(
  "a link is followed in the image, and never in the data directory",
  async () => {
    expect(await readBesideHost(join(dir, "beside.js"), data)).toHaveLength("image.js".length);
    expect(await readBesideHost(join(data, "host.js"), data)).toHaveLength("data/host.js".length);
    for (const path of ["data/out.js", "through.js", "data/sub"])
      await expect(readBesideHost(join(dir, path), data)).rejects.toMatchObject({ code: "unreadable" });
    const web = {
      host: "",
      port: 0,
      origins: [],
      certificateFile: join(data, "out.js"),
      keyFile: join(data, "host.js"),
    };
    await expect(readWebCertificate(web, data)).rejects.toThrow(/symbolic link/);
  },
);

test.each([
  "--inspect",
  "--inspect-port=0",
  "--inspect_brk",
  '"--heapsnapshot-signal=SIGUSR2"',
  "--no-warnings --report-on-signal",
  "--cpu-prof",
  "--tls-keylog=keys",
  "--env-file=a",
  "--import a.js",
  "-r a.js",
  "--unhandled-rejections=warn",
  "--an-option-of-a-later-release",
])("%s is forbidden", (options) => {
  expect(forbiddenIn({ execArgv: [], env: { NODE_OPTIONS: options } }, false)).toHaveLength(1);
  expect(forbiddenIn({ execArgv: options.replaceAll('"', "").split(" "), env: {} }, false)).toHaveLength(1);
});

test("only harmless options and variables are allowed", () => {
  const forbidden = ["NODE_DEBUG", "NODE_TLS_REJECT_UNAUTHORIZED", "NODE_V8_COVERAGE", "OPENSSL_CONF", "LD_PRELOAD"];
  const env = { ...Object.fromEntries(forbidden.map((name) => [name, "0"])), NODE_ENV: "production", TZ: "UTC" };
  expect(forbiddenIn({ execArgv: ["--max_old_space_size=512"], env }, false)).toEqual(forbidden);
  expect(forbiddenIn({ execArgv: ["--import", "a.js", "--inspect"], env: {} }, true)).toEqual(["--inspect"]);
});
