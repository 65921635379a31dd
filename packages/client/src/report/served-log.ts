/** Reads the log that the nodes of a service publish (docs/spec/witnesses.md §13). */
import { randomUUID } from "node:crypto";
import type { LogSource } from "@sealane/verify";
import { parsePolicy } from "@sealane/verify/parts";
import { concatBytes, fromBase64, safeText } from "@sealane/wire";
import { shape } from "@sealane/wire/internal";
import type { CallOptions } from "../call-options.js";
import { ClientError } from "../errors.js";
import type { Client } from "../interface.js";
import { realClock } from "../node/real-clock.js";
import type { Anchoring } from "./anchors.js";
import { anchoringIn, earlierStamps, type OwnLog } from "./own-log.js";

/** A new primary may first have to write its copy of the log. */
const ROUND_MS_DEFAULT = 300_000;
const ATTEMPTS = 2;
/** A reader that names no limit expects a checkpoint or a tile. */
const FILE_BYTES_DEFAULT = 1024 * 1024;
/** An earlier release lacks the route, and another application may refuse this caller. */
const UNTOLD: readonly string[] = ["not-found", "forbidden", "unauthenticated"];
const ADVICE = "Start a node of the service with --timestamp-url";
const NOT_SERVED =
  "a report has no time stamps or witnesses, although its ledger had them as a folder. Keep publishing its log, and give that as `checkpoints`";

const Standing = shape.object({
  hasLog: shape.boolean,
  isServed: shape.boolean,
  authorities: shape.anyInteger,
  policy: shape.optional(shape.anyText),
});
const Piece = shape.object({ base64: shape.optional(shape.anyText), hasMore: shape.boolean });
const Round = shape.object({ isDone: shape.boolean, problem: shape.optional(shape.anyText) });

type Caller = Pick<Client, "call">;

/** @returns undefined if the nodes get no time stamps and ask no witnesses. */
export async function servedLog(client: Caller, call: CallOptions): Promise<OwnLog | undefined> {
  return ownLogOf(client, call, await standingOf(client, call));
}

/** @returns undefined if a report of this service has nothing to get from its nodes. */
export async function servedAnchoring(client: Caller, call: CallOptions): Promise<Anchoring | undefined> {
  const standing = await standingOf(client, call);
  const own = ownLogOf(client, call, standing);
  if (own !== undefined) return anchoringIn(own);
  if (standing?.hasLog !== true) return undefined;
  if (standing.isServed) return { ...earlierStamps(filesOf(client, call), ADVICE), attempts: ATTEMPTS };
  process.emitWarning(NOT_SERVED, "Sealane");
  return undefined;
}

async function standingOf(client: Caller, call: CallOptions): Promise<ReturnType<typeof Standing> | undefined> {
  try {
    return Standing(await client.call("GET /node/checkpoints", call));
  } catch (error) {
    if (error instanceof ClientError && UNTOLD.includes(error.code)) return undefined;
    throw error;
  }
}

function ownLogOf(client: Caller, call: CallOptions, standing?: ReturnType<typeof Standing>): OwnLog | undefined {
  const { authorities = 0, policy } = standing ?? {};
  if (authorities === 0 && policy === undefined) return undefined;
  return {
    log: filesOf(client, call),
    policy: policy === undefined ? undefined : parsePolicy(policy),
    hasAuthorities: authorities > 0,
    attempts: ATTEMPTS,
    round: () => round(client, call),
    onError: (text) => process.emitWarning(safeText(text), "Sealane"),
  };
}

/** The primary holds each request for a moment. One that does not know the id begins a round. */
async function round(client: Caller, call: CallOptions): Promise<string | undefined> {
  const { timeoutMs = ROUND_MS_DEFAULT } = call;
  const query = { id: randomUUID() };
  for (const untilMs = realClock.nowMs() + timeoutMs; realClock.nowMs() < untilMs;) {
    const { isDone, problem } = Round(await client.call("GET /node/checkpoints/round", { ...call, query }));
    if (isDone) return problem && safeText(problem);
  }
  return `the service has not finished a checkpoint within ${timeoutMs} ms`;
}

function filesOf(client: Caller, call: CallOptions): LogSource {
  return {
    async read(path, bytesMax = 0) {
      const pieces: Uint8Array[] = [];
      for (let offset = 0; offset <= Math.max(bytesMax, FILE_BYTES_DEFAULT);) {
        const query = { path, offset: `${offset}` };
        const { base64, hasMore } = Piece(await client.call("GET /node/checkpoints/file", { ...call, query }));
        if (base64 === undefined) return undefined;
        const piece = fromBase64(base64);
        pieces.push(piece);
        if (!hasMore || piece.length === 0) return concatBytes(...pieces);
        offset += piece.length;
      }
      throw new Error(`${path} is too long to be a file of a log`);
    },
  };
}
