/** `sealane channel`: reads the files, makes or awaits the connection, and prints the result. */
import { once } from "node:events";
import { type AddressInfo, createConnection, createServer, type Server, type Socket } from "node:net";
import { CertificateError, type CryptoSuite, spkiHash, verifyEndorsement } from "@sealane/crypto";
import { errorCode, NodeId } from "@sealane/wire";
import { CliError } from "../../cli-error.js";
import { nativeSuite, readCertificate, readPrivateKey } from "../../inputs.js";
import { type Io, type StopSignal, signalExitCode } from "../../io.js";
import type { ChannelFlags } from "./flags.js";
import { type Plan, Session, type SessionEnd, type SessionOptions } from "./session.js";

export interface ChannelEnd {
  readonly type: "listen" | "connect";
  readonly host: string;
  readonly port: number;
}

interface Run {
  readonly place: ChannelEnd;
  readonly options: SessionOptions;
  readonly plan: Plan;
  /** Prints the event with `--json`, or else the text. */
  print(event: object, text: string | undefined): Promise<void>;
  session?: Session;
  server?: Server;
  socket?: Socket;
}

type RunEnd = SessionEnd | "deadline" | StopSignal;

/** With fewer messages for each key, exchanges come faster than the channel allows by default. */
const SHORT_LIMIT = 100_000;
const ATTEMPTS_OF_SHORT_LIMIT = 10_000;

/** @throws {CliError} unless everything was sent, and everything expected was accepted. */
export async function runChannel(io: Io, place: ChannelEnd, flags: ChannelFlags): Promise<void> {
  const options = await readOptions(flags);
  const plan: Plan = {
    send: { consensus: flags.sendConsensus, forwarded: flags.sendForwarded },
    expect: { consensus: flags.expectConsensus, forwarded: flags.expectForwarded },
    echo: flags.echo === true,
    initiates: place.type === "connect",
  };
  const print: Run["print"] = async (event, text) => {
    if (flags.json === true) await io.printLine(JSON.stringify(event));
    else if (text !== undefined) await io.printLine(text);
  };
  const run: Run = { place, options, plan, print };
  let timer: NodeJS.Timeout | undefined;
  let unlisten = (): void => {};
  const interrupted = new Promise<RunEnd>((resolve) => {
    timer = setTimeout(resolve, flags.deadline * 1_000, "deadline");
    unlisten = io.onStopSignal(resolve);
  });
  try {
    const end = await Promise.race([place.type === "connect" ? dial(run) : serve(run), interrupted]);
    if (await printResult(run, end)) return;
    const exit = end === "SIGINT" || end === "SIGTERM" ? { exitCode: signalExitCode(end) } : {};
    throw new CliError(`${reasonOf(run, end, flags)}; ${progressOf(run)}`, exit);
  } finally {
    clearTimeout(timer);
    unlisten();
    run.server?.close();
    run.socket?.destroy();
  }
}

async function dial(run: Run): Promise<SessionEnd> {
  const { host, port } = run.place;
  run.socket = createConnection({ host, port, allowHalfOpen: true });
  await once(run.socket, "connect");
  return runOn(run, run.socket);
}

/** Serves one connection at a time, until one has agreed on keys. */
function serve(run: Run): Promise<SessionEnd> {
  const { host, port } = run.place;
  const server = createServer({ allowHalfOpen: true, pauseOnConnect: true });
  run.server = server;
  let isBusy = false;
  return new Promise((resolve, reject) => {
    server.once("error", (cause) => reject(cannotListen(cause, `${host}:${port}`)));
    server.on("connection", (socket) => {
      if (isBusy) {
        socket.destroy();
        return;
      }
      isBusy = true;
      run.socket = socket;
      runOn(run, socket).then((end) => {
        isBusy = false;
        if (end === "done" || run.session?.isEstablished === true) resolve(end);
      }, reject);
    });
    server.listen({ host, port }, () => {
      const { port: actual } = server.address() as AddressInfo; // it listens with TCP
      run.print({ event: "listening", host, port: actual }, `listening on ${host}:${actual}`).catch(reject);
    });
  });
}

function runOn(run: Run, socket: Socket): Promise<SessionEnd> {
  run.session = new Session(socket, run.options, run.plan);
  socket.resume();
  return run.session.ended;
}

/** Ends the session. @returns whether the run has succeeded. */
async function printResult({ session, options, place, print }: Run, end: RunEnd): Promise<boolean> {
  // An end that is done succeeds even if the other one never closes.
  const ok = end === "done" || (end === "deadline" && session?.isDone === true);
  session?.abort();
  const { accepted = NONE, sent = NONE, exchanges = 0, refused = {} } = session?.facts ?? {};
  const { self, peer, version } = options;
  await print(
    { event: "result", ok, version, role: place.type, self: self.id, peer, accepted, sent, exchanges, refused },
    ok
      ? `accepted ${accepted.consensus} consensus and ${accepted.forwarded} forwarded messages, sent ${sent.consensus} and ${sent.forwarded}, in ${exchanges} key exchanges`
      : undefined,
  );
  return ok;
}

function reasonOf({ session }: Run, end: RunEnd, { deadline }: ChannelFlags): string {
  switch (end) {
    case "deadline":
      return session === undefined ? `nobody connected within ${deadline} s` : `the deadline of ${deadline} s passed`;
    case "closed-by-peer":
      return "the other side closed the connection";
    case "connection-lost":
      return "the connection was lost";
    case "not-the-framing":
      return "the other side does not speak the framing of these channels, and was disconnected";
    default:
      return "stopped by a signal";
  }
}

function progressOf({ session, plan: { expect, send } }: Run): string {
  const { accepted = NONE, sent = NONE, lastError } = session?.facts ?? {};
  const keys = session?.isEstablished === true ? "" : "no keys were agreed, ";
  const refusal = lastError === undefined ? "" : `, and the last refusal here was ${lastError}`;
  return (
    `${keys}${accepted.consensus} of ${expect.consensus} consensus and ${accepted.forwarded} of ${expect.forwarded} forwarded messages ` +
    `were accepted, ${sent.consensus} of ${send.consensus} and ${sent.forwarded} of ${send.forwarded} sent${refusal}`
  );
}

function cannotListen(cause: Error, where: string): Error {
  switch (errorCode(cause)) {
    case "EADDRINUSE":
      return new CliError(`${where} is taken: choose another port`, { cause });
    case "EADDRNOTAVAIL":
      return new CliError(`${where} is not an address of this host`, { cause });
    default:
      return cause;
  }
}

const NONE = { consensus: 0, forwarded: 0 } as const;

async function readOptions(flags: ChannelFlags): Promise<SessionOptions> {
  const suite = nativeSuite;
  const { certificate: service } = await readCertificate(suite, flags.serviceCert, "the service certificate");
  const { certificate } = await readCertificate(suite, flags.cert, "this node's certificate");
  const keyPair = await readPrivateKey(flags.key, "this node's private key");
  const id = NodeId.parse(spkiHash(suite, keyPair.publicKey.spki));
  if (spkiHash(suite, certificate.publicKey.spki) !== id) {
    throw new CliError(`"${flags.cert}" is not the certificate of the key in "${flags.key}"`);
  }
  checkEndorsed(suite, certificate.der, service.der, flags);
  if (flags.peer === id) throw new CliError("--peer is this node's own id: a node has no channel to itself");
  const limits =
    flags.messageLimit === undefined
      ? {}
      : { recordsMax: flags.messageLimit, rekeyAtRecords: Math.floor(flags.messageLimit / 2) };
  const isShort = (flags.messageLimit ?? SHORT_LIMIT) < SHORT_LIMIT;
  const attempts = isShort
    ? { attemptsPerSecond: ATTEMPTS_OF_SHORT_LIMIT, attemptsBurst: ATTEMPTS_OF_SHORT_LIMIT }
    : {};
  return {
    suite,
    version: flags.version === "1" ? 1 : 2,
    self: { id, keyPair, certificate: certificate.der },
    peer: flags.peer,
    trust: { serviceCertificate: service.der, trusted: (node) => node === flags.peer, curves: ["P-384", "P-256"] },
    limits: { ...limits, ...attempts },
  };
}

function checkEndorsed(suite: CryptoSuite, leaf: Uint8Array, service: Uint8Array, flags: ChannelFlags): void {
  try {
    verifyEndorsement(suite, leaf, service, { curves: ["P-384", "P-256"], ignoresTime: true });
  } catch (cause) {
    if (!(cause instanceof CertificateError)) throw cause;
    throw new CliError(`"${flags.cert}" is not endorsed by "${flags.serviceCert}" (${cause.code})`, { cause });
  }
}
