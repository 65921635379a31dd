import { expect, test } from "vitest";
import { FakeIo } from "../test/fake-io.js";
import { run } from "./cli.js";

const NODE = "0a".repeat(32);
/** Arguments that are right, so that each case below is wrong in one thing. */
const SERVICE = ["--service-cert", "text.pem"];
const USAGE_ERRORS: [string[], string][] = [
  [[], "a command is missing"],
  [["ledger"], "a command is missing"],
  [["bogus"], "unknown command 'bogus'"],
  [["ledger", "bogus"], "unknown command 'bogus'"],
  [["help", "bogus"], "unknown command 'bogus'"],
  [["--bogus"], "unknown option '--bogus'"],
  [["start"], '--data-dir <dir> is missing. Run "sealane start --help" for an example.'],
  [["start", "--datadir", "d"], "unknown option '--datadir' (Did you mean --data-dir?)"],
  [["member", "remove"], 'Run "sealane member remove --help"'],
  [["start", "--data-dir", "d", "--bogus"], "unknown option '--bogus'"],
  [["start", "--data-dir", "d", "extra"], "too many arguments"],
  [["start", "--data-dir", "d", "--node", "nowhere"], "--node"],
  [["start", "--data-dir", "d", "--api", "h:70000"], "--api"],
  [["start", "--data-dir", "d", "--heartbeat", "0"], "--heartbeat"],
  [["start", "--data-dir", "d", "--election-timeout", "soon"], "--election-timeout"],
  [["start", "--data-dir", "d", "--node", "0.0.0.0:7001"], "--published-node"],
  [["start", "--data-dir", "d", "--api", "[::]:8001"], "--published-api"],
  [["join", "--data-dir", "d", ...SERVICE], "--url"],
  [["join", "--data-dir", "d", "--url", "http://h:1", ...SERVICE], "https"],
  [["join", "--data-dir", "d", "--url", "https://h:1"], "--service-cert"],
  [["join", "--data-dir", "d", "--url", "https://h:1", ...SERVICE, "--bogus"], "--bogus"],
  [["trust", "short", "--member-key", "k", ...SERVICE], "node id"],
  [["trust", NODE, ...SERVICE], "--member-key"],
  [["remove", NODE, ...SERVICE], "--member-key"],
  [["remove", "short", "--member-key", "k", ...SERVICE], "node id"],
  [["trust", "--member-key", "k", ...SERVICE], "node-id"],
  [["trust", NODE, "--member-key", "k", ...SERVICE, "--bogus"], "--bogus"],
  [["status"], "--service-cert"],
  [["status", ...SERVICE, "--timeout", "-1"], "--timeout"],
  [["status", ...SERVICE, "--bogus"], "--bogus"],
  [["append", ...SERVICE, "--in-flight", "1025"], "--in-flight"],
  [["append", ...SERVICE, "--prefix", "a\nb"], "--prefix"],
  [["append", ...SERVICE, "--bogus"], "--bogus"],
  [["put", "k", "Vega", ...SERVICE], "the value is not JSON. Put it in single quotes"],
  [["put", "k", "1e999", ...SERVICE], "the value cannot be stored exactly"],
  [["get", ...SERVICE], "key"],
  [["get", "a\nb", ...SERVICE], "key"],
  [["put", "..", "1", ...SERVICE], "key"],
  [["get", "k", ...SERVICE, "--bogus"], "--bogus"],
  [["verify", "f", ...SERVICE, "--key", "a", "--key", "b"], "--key is given twice"],
  [["verify", "f", ...SERVICE, "--level", "high"], "asserted, recorded, witnessed"],
  [["verify", "f", ...SERVICE, "--level", "witnessed"], "needs --policy"],
  [["verify", "f", ...SERVICE, "--from", "2025-02-01", "--to", "2025-01-31"], "--from must be before"],
  [["proof", "get", "k", ...SERVICE, "--policy", "p"], "needs --checkpoints"],
  [["proof", "get", "k", ...SERVICE, "--wait", "1s"], "needs --policy"],
  [["proof", "get", "k", ...SERVICE, "--ledger", "d", "--record"], "is for a node"],
  [["proof", "state", ...SERVICE, "--out", "o", "--at", "2.17"], "Expected a date"],
  [["ledger", "verify"], "dir"],
  [["ledger", "verify", ".", "--bogus"], "--bogus"],
  [["ledger", "archive", "."], "target"],
  [["ledger", "archive", ".", "there", "--below", "0"], "--below"],
  [["ledger", "show", ".", "--from", "0"], "--from"],
  [["ledger", "show", ".", "--from", "3", "--to", "2"], "--to"],
  [["ledger", "show", ".", "--bogus"], "--bogus"],
];

test.each(USAGE_ERRORS)("%j is wrong usage", async (args, part) => {
  const io = new FakeIo();
  expect(await run(args, io)).toBe(2);
  expect(io.out).toEqual([]);
  expect(io.err).toEqual([expect.stringMatching(/^sealane: [^\n]+[.!?)]$/)]);
  expect(io.err[0]).toContain(part);
});

test("an unexpected error becomes one line and exit code 1", async () => {
  const io = new FakeIo();
  io.onStopSignal = () => {
    throw new Error("boom\n    at somewhere");
  };
  expect(await run(["start", "--data-dir", "/tmp/never-made"], io)).toBe(1);
  expect(io.err).toEqual(["sealane: unexpected failure: boom     at somewhere."]);
});
