/**
 * Turns any thrown value into one line for the user: what happened, then what to do. It recognises
 * errors of our packages by their `name` and `code`, so it does not have to load those packages.
 */
import { errorCode, safeText } from "@sealane/wire";

/** Longer messages are cut, and end with an ellipsis. */
const SENTENCE_CHARS_MAX = 600;
/** How many causes of an error are read. */
const CAUSES_MAX = 8;

/** The message for an error without its full stop, for the middle of another sentence. */
export function clauseOf(error: unknown): string {
  return sentenceOf(error).replace(/\.$/, "");
}

/** The message for an error, on one line and without a stack trace. */
export function sentenceOf(error: unknown): string {
  return oneLine(describe(error));
}

/** An error with the fields that Node.js and our packages put on theirs. */
interface Facts extends NodeJS.ErrnoException {
  readonly address?: string;
  readonly port?: number;
  /** The HTTP status of an answer. */
  readonly status?: number;
  readonly txId?: string;
  /** The option of a function that caused the error. */
  readonly option?: string;
}

function describe(error: unknown): string {
  const chain = chainOf(error);
  const [first] = chain;
  if (first === undefined) return `unexpected failure: ${String(error)}`;
  if (first.name === "CliError") return first.message;
  if (first.name === "ConsoleError")
    return `${first.message}${first.code === "cannot-listen" ? ", or leave out --port" : ""}`;
  if (first.name === "OperateError") return describeOperate(first);
  if (first.name === "ClientError") return describeClient(first);
  if (first.name === "NodeError") return withReason(first.message, NODE_HINTS[first.code ?? ""]);
  const system = chain.map(describeSystem).find((text) => text !== undefined);
  if (OUR_ERRORS.has(first.name)) return withReason(first.message, system);
  return system ?? `unexpected failure: ${first.message || first.name}`;
}

/** Errors of our packages whose messages users can read as they are. */
const OUR_ERRORS = new Set([
  "LedgerError",
  "WireError",
  "CryptoError",
  "CertificateError",
  "KvError",
  "FaultError",
  "WitnessError",
  "AttestationError",
  "FolderError",
]);

/** What the user can do. The node's own messages do not name the flags of the CLI. */
const NODE_HINTS: Readonly<Record<string, string>> = {
  "address-in-use": "Choose another one with --node, --api or --web",
  "bad-address": "Choose another one with --node, --api or --web",
  "bad-certificate": "Check --web-cert and --web-key",
};

/** The flags behind the options of `@sealane/operate`, if they have another name. */
const OPERATE_FLAGS: Readonly<Record<string, string>> = {
  stateDir: "state-dir",
  logs: "log",
  serviceCertificate: "service-cert",
};

function describeOperate({ message, option }: Facts): string {
  return option === undefined ? message : `--${OPERATE_FLAGS[option] ?? option}: ${message}`;
}

/** Messages for the errors of a service. With each of these errors, nothing was written. */
const SERVICE_REASONS: Readonly<Record<string, string>> = {
  "no-quorum": "the service has no quorum, because too few of its nodes are connected. `sealane status` shows them",
  "no-primary":
    "the service has no primary right now. Try again in a few seconds. If this lasts, check the --app of each node",
  lost: "the write was lost when another node became the primary. Run the command again",
  stopping: "the node is stopping. Use another one with --url",
  retired: "this node was removed from its service. Use another one with --url",
  "not-trusted": "this node is not trusted yet, or waits for a repair of its files. Use another one with --url",
};

function describeClient(error: Facts): string {
  const { code, message, status, txId } = error;
  if (code === "undecided")
    return `undecided: ${txId ?? "the write"} may still commit. Check whether it did before you run the command again`;
  if (code === "unreachable") return withReason(message, connectionReason(error));
  if (code === "timeout" && status === undefined && txId === undefined)
    return `${message}. Check --url, or wait longer with --timeout. A node does not answer before it is trusted`;
  return SERVICE_REASONS[code ?? ""] ?? message;
}

/** Says why a connection has failed, if the causes of the error show it. */
export function connectionReason(error: unknown): string | undefined {
  const chain = chainOf(error);
  // The Fetch standard forbids some ports. Undici says so only with these words.
  if (chain.some(({ message }) => message === "bad port"))
    return "HTTP clients may not use this port. Choose another one for the node";
  return chain.map(({ code }) => CONNECTION[code ?? ""]).find((text) => text !== undefined);
}

function withReason(message: string, reason: string | undefined): string {
  if (reason === undefined) return message;
  return `${message.replace(/\.$/, "")}${/^[A-Z]/.test(reason) ? "." : ":"} ${reason}`;
}

/** Errors of the operating system. */
function describeSystem(error: Facts): string | undefined {
  const { syscall, path, address, port, message } = error;
  const code = errorCode(error);
  if (code === undefined) return undefined;
  if (code === "EPERM" && syscall === undefined && path === undefined) return message; // A confined disk says why it refuses.
  const where = port === undefined ? "the address" : `port ${port} on ${address ?? "this host"}`;
  const file = path === undefined ? "a file" : `"${path}"`;
  const isListening = syscall === "listen" || syscall === "bind";
  if (code === "EACCES" && isListening) return `${where} is reserved. Choose a port above 1023`;
  switch (code) {
    case "EADDRINUSE":
      return `${where} is already in use. Choose another one with --node, --api or --web`;
    case "EADDRNOTAVAIL":
      return `${address ?? "the address"} is not an address of this host. Choose another one with --node, --api or --web`;
    case "EMFILE":
      return "too many files are open";
    default:
      return code in FILE_PROBLEMS ? `${file} ${FILE_PROBLEMS[code]}` : (DISK_PROBLEMS[code] ?? CONNECTION[code]);
  }
}

/** Says why a disk has refused a write, if the code of the error shows it. */
export function diskProblem(error: unknown): string | undefined {
  return DISK_PROBLEMS[errorCode(error) ?? ""];
}

const DISK_PROBLEMS: Readonly<Record<string, string>> = {
  ENOSPC: "the disk is full",
  EDQUOT: "the disk quota is used up",
  EFBIG: "the file is larger than the system allows",
  EIO: "the device reports an error",
};

const FILE_PROBLEMS: Readonly<Record<string, string>> = {
  EACCES: "cannot be used: permission denied",
  EPERM: "cannot be used: the operation is not permitted",
  ENOENT: "does not exist",
  EISDIR: "is a directory, not a file",
  ENOTDIR: "is not a directory",
  EEXIST: "already exists",
  EROFS: "is on a read-only file system",
};

const CONNECTION: Readonly<Record<string, string>> = {
  ECONNREFUSED: "connection refused. Check the address, and that the node runs",
  ECONNRESET: "the connection was reset. A node does that at its port for other nodes, and until members trust it",
  EPIPE: "the connection was closed",
  ETIMEDOUT: "the connection timed out",
  EHOSTUNREACH: "there is no route to the host",
  ENETUNREACH: "there is no route to the network",
  ENOTFOUND: "the host name does not exist",
  EAI_AGAIN: "the host name cannot be resolved right now",
  UND_ERR_CONNECT_TIMEOUT: "the connection timed out",
  UND_ERR_SOCKET: "the connection was closed",
  UND_ERR_HEADERS_TIMEOUT: "the answer took too long",
  UND_ERR_BODY_TIMEOUT: "the answer took too long",
  UND_ERR_RES_EXCEEDED_MAX_SIZE: "the answer is too large",
};

/** An error and its causes, outermost first. Includes all errors of an `AggregateError`. */
function chainOf(error: unknown): readonly Facts[] {
  const chain: Facts[] = [];
  const queue: unknown[] = [error];
  while (queue.length > 0 && chain.length < CAUSES_MAX) {
    const next = queue.shift();
    if (!(next instanceof Error)) continue;
    chain.push(next);
    if (next instanceof AggregateError) queue.push(...next.errors.slice(0, CAUSES_MAX));
    queue.push(next.cause);
  }
  return chain;
}

// This also keeps the control characters of a hostile message away from the terminal.
function oneLine(text: string): string {
  const safe = safeText(text.replace(/[\t\r\n]+/g, " ").trim());
  const line = safe.replace(/^[A-Z](?=[a-z]* )/, (letter) => letter.toLowerCase()); // it follows "sealane: "
  if (line.length > SENTENCE_CHARS_MAX) return `${line.slice(0, SENTENCE_CHARS_MAX)}…`;
  return /[.!?)]$/.test(line) ? line : `${line}.`;
}
