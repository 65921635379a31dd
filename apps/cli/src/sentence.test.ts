import { ClientError } from "@sealane/client";
import { CryptoError } from "@sealane/crypto";
import { LedgerError } from "@sealane/ledger";
import { WireError } from "@sealane/wire";
import { expect, test } from "vitest";
import { CliError } from "./cli-error.js";
import { sentenceOf } from "./sentence.js";

function systemError(code: string, fields: object = {}): Error {
  return Object.assign(new Error(`${code}: raw text of the system`), { code, ...fields });
}

function clientError(code: ClientError["code"], cause?: unknown): ClientError {
  return new ClientError(code, "https://h:1 said no", { retryable: true, cause });
}

test.each<[unknown, string]>([
  [new CliError("do this"), "do this."],
  // A node also uses this code for a vote that comes too early, and only its message says why.
  [clientError("overloaded"), "https://h:1 said no."],
  [
    clientError("undecided"),
    "undecided: the write may still commit. Check whether it did before you run the command again.",
  ],
  [
    clientError("no-quorum"),
    "the service has no quorum, because too few of its nodes are connected. `sealane status` shows them.",
  ],
  [
    new ClientError("undecided", "Ask.", { retryable: true, txId: "4.27" }),
    "undecided: 4.27 may still commit. Check whether it did before you run the command again.",
  ],
  [new ClientError("not-found", "No record has the key k.", { retryable: false }), "no record has the key k."],
  [new ClientError("conflict", "A node runs there.", { retryable: false }), "a node runs there."],
  [
    new ClientError("timeout", "Too late", { retryable: true }),
    "too late. Check --url, or wait longer with --timeout. A node does not answer before it is trusted.",
  ],
  [
    new ClientError("timeout", "No receipt yet. Ask again.", { retryable: true, status: 503 }),
    "no receipt yet. Ask again.",
  ],
  [
    clientError("unreachable", new TypeError("fetch failed", { cause: new Error("bad port") })),
    "https://h:1 said no. HTTP clients may not use this port. Choose another one for the node.",
  ],
  [
    clientError("unreachable", new TypeError("fetch failed", { cause: systemError("ECONNREFUSED") })),
    "https://h:1 said no: connection refused. Check the address, and that the node runs.",
  ],
  [
    clientError(
      "unreachable",
      new TypeError("fetch failed", { cause: new AggregateError([systemError("ECONNREFUSED")]) }),
    ),
    "https://h:1 said no: connection refused. Check the address, and that the node runs.",
  ],
  [clientError("unreachable", new TypeError("fetch failed")), "https://h:1 said no."],
  [
    systemError("EADDRINUSE", { address: "127.0.0.1", port: 7001 }),
    "port 7001 on 127.0.0.1 is already in use. Choose another one with --node, --api or --web.",
  ],
  [systemError("ENOENT", { path: "/x" }), '"/x" does not exist.'],
  [systemError("EACCES", { path: "/x" }), '"/x" cannot be used: permission denied.'],
  [
    systemError("EACCES", { syscall: "listen", address: "0.0.0.0", port: 80 }),
    "port 80 on 0.0.0.0 is reserved. Choose a port above 1023.",
  ],
  [new WireError("malformed", "the text is not JSON"), "the text is not JSON."],
  [
    new LedgerError("storage-failed", "the disk refused.", { cause: systemError("ENOSPC") }),
    "the disk refused: the disk is full.",
  ],
  [systemError("Unknown system error -122"), "the disk quota is used up."],
  [new CryptoError("malformed", "PEM text"), "PEM text refused: malformed."],
  [new Error("boom\n    at somewhere\u001b[31m"), "unexpected failure: boom     at somewhere\\u001b[31m."],
  ["text", "unexpected failure: text."],
  [undefined, "unexpected failure: undefined."],
])("%s becomes one line", (error, sentence) => {
  expect(sentenceOf(error)).toBe(sentence);
});

test("a node's own message stays, with a hint at the flags", () => {
  const nodeError = (code: string): Error => Object.assign(new Error("Port 1 is taken."), { name: "NodeError", code });
  expect(sentenceOf(nodeError("join-refused"))).toBe("port 1 is taken.");
  expect(sentenceOf(nodeError("address-in-use"))).toBe(
    "port 1 is taken. Choose another one with --node, --api or --web.",
  );
});

test("a message is bounded, and so is a ring of causes", () => {
  expect(sentenceOf(new CliError("x".repeat(10_000)))).toMatch(/^x{600}…$/);
  const ring = new Error("a");
  ring.cause = ring;
  expect(sentenceOf(ring)).toBe("unexpected failure: a.");
});
