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
import type { HeldFiles } from "./held-files.js";
import { CHUNK_HEADER } from "./past-client.js";

const BYTES = "application/octet-stream";
/** The most bytes in one answer, unless a single entry is longer. One turn checks them all. */
const ENTRIES_BYTES_MAX = 1024 * 1024;

export function pastEndpoint(
  files: Pick<HeldFiles, "readChecked" | "checkedChunk">,
  core: Pick<NodeCore, "isTrustedNode"> & { readonly replication: Record<"commitSeqno" | "durableSeqno", number> },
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
    // Only committed entries can be checked. After `durableSeqno` the files may be out of date.
    const last = Math.min(through, core.replication.commitSeqno, core.replication.durableSeqno);
    const entries = last < from ? [] : await watched(from, files.readChecked(from, last, bytesMax));
    if (entries.length === 0) throw notHeld(from);
    return { status: 200, body: concatBytes(...entries), contentType: BYTES };
  }

  async function chunk(at: number, remoteAddress: string | undefined): Promise<FileAnswer> {
    const place = places.take(remoteNetwork(remoteAddress ?? ""), true, clock.nowMs());
    if (place === undefined) throw overloaded("This node is already sending too many chunks.");
    const found = await watched(at, files.checkedChunk(at, core.replication.commitSeqno)).catch(() => undefined);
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

  async function watched<T>(at: number, reading: Promise<T>): Promise<T> {
    const what = "read old entries for another node";
    try {
      const result = await reading;
      problems.worked(what);
      return result;
    } catch (cause) {
      problems.failed(what, errorMessage(cause));
      throw notHeld(at);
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
