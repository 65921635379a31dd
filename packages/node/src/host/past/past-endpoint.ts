/** Sends entries and chunks to the other nodes of the service (docs/spec/node.md §8). */
import { piecesOf } from "@sealane/ledger/files";
import { concatBytes, errorMessage, remoteNetwork } from "@sealane/wire";
import { malformed, overloaded, RequestError } from "../../base/errors.js";
import { methodNotAllowed } from "../../base/http.js";
import type { Answer } from "../../base/request.js";
import { parseTarget } from "../../base/routing.js";
import type { NodeCore } from "../../core/node-core.js";
import type { ApiRequest, FileAnswer } from "../api/api-server.js";
import { SendingPlaces, sendingTimeoutMs } from "../api/sending-places.js";
import { type Clock, systemClock } from "../shared/clock.js";
import type { Problems } from "../shared/problems.js";
import type { SentEntries } from "./sent-entries.js";

/** The header of an answer that names the chunk in it. */
const CHUNK_HEADER = "chunk-name";
/** A chunk may be renamed during a read. */
const PASSING_MS = 5_000;
const BYTES = "application/octet-stream";
/** The most bytes in one answer, unless a single entry is longer. One turn checks them all. */
const ENTRIES_BYTES_MAX = 1024 * 1024;

export function pastEndpoint(
  files: Pick<SentEntries, "readChecked" | "checkedChunk">,
  core: Pick<NodeCore, "isTrustedNode">,
  problems: Pick<Problems, "failed" | "worked">,
  clock: Clock = systemClock,
) {
  const places = new SendingPlaces();

  /** @throws RequestError, such as `forbidden` and `not-held`. */
  async function handle(request: Omit<ApiRequest, "body">): Promise<Answer | FileAnswer> {
    if (!core.isTrustedNode(request.callerCertificate))
      throw new RequestError("forbidden", "Only a trusted node of the service gets entries as they are stored.");
    if (request.method !== "GET") throw methodNotAllowed(request.method, ["GET"]);
    const { path, query } = parseTarget(request.path);
    const [, , what, at] = path.split("/");
    const from = numberOf("the seqno", at);
    if (what === "chunk") return chunk(from, request.remoteAddress);
    const through = numberOf('"through"', query.through ?? `${from}`);
    const bytesMax = Math.min(ENTRIES_BYTES_MAX, numberOf('"bytes"', query.bytes ?? `${ENTRIES_BYTES_MAX}`));
    if (through < from) throw malformed('"through" must not be below the seqno.');
    const entries = await watched(files.readChecked(from, through, bytesMax));
    if (entries.length === 0) throw notHeld(from);
    return { status: 200, body: concatBytes(...entries), contentType: BYTES };
  }

  async function chunk(at: number, remoteAddress: string | undefined): Promise<FileAnswer> {
    const place = places.take(remoteNetwork(remoteAddress ?? ""), true, clock.nowMs());
    if (place === undefined) throw overloaded("This node is already sending too many chunks.");
    const found = await watched(files.checkedChunk(at)).catch(() => undefined);
    if (found === undefined) {
      place.free();
      throw notHeld(at);
    }
    return {
      status: 200,
      headers: { "content-type": BYTES, [CHUNK_HEADER]: found.name },
      bytes: found.file.size,
      pieces: place.count(piecesOf(found.file)),
      timeoutMs: sendingTimeoutMs(found.file.size),
      givesWay: place.lost,
      done: () => place.free(),
    };
  }

  async function watched<T>(reading: Promise<T>): Promise<T> {
    const what = "read old entries for another node";
    try {
      const result = await reading;
      problems.worked(what);
      return result;
    } catch (cause) {
      problems.failed(what, errorMessage(cause), PASSING_MS);
      // A node that repairs its files must not conclude that this one lacks the entry.
      throw overloaded("This node cannot read its files just now.");
    }
  }

  return { handle };
}

function numberOf(what: string, text = ""): number {
  if (!/^[1-9][0-9]{0,14}$/.test(text)) throw malformed(`The value of ${what} must be a whole number above 0.`);
  return Number(text);
}

function notHeld(at: number): RequestError {
  return new RequestError("not-held", `This node cannot read entry ${at}. Ask another node.`);
}
