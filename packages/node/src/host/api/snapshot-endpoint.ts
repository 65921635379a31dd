/**
 * Answers `GET` and `HEAD` of `/node/snapshot` with a redirect to the newest committed snapshot,
 * and sends the file or a range of it (docs/spec/ledger.md §12). The core says who may fetch it.
 */
import { parseSnapshotName } from "@sealane/ledger/snapshot";
import { remoteNetwork, utf8 } from "@sealane/wire";
import { RequestError } from "../../base/errors.js";
import { methodNotAllowed } from "../../base/http.js";
import type { Answer } from "../../base/request.js";
import { parseTarget } from "../../base/routing.js";
import type { NodeCore } from "../../core/node-core.js";
import type { SnapshotStore } from "../directory/snapshot-store.js";
import { type Clock, systemClock } from "../shared/clock.js";
import type { ApiRequest, FileAnswer } from "./api-server.js";
import { SendingPlaces, sendingTimeoutMs } from "./sending-places.js";

const PATH = "/node/snapshot";
const Seqno = /^[0-9]{1,15}$/;
const Range = /^bytes=([0-9]{1,15})-([0-9]{1,15})?$/;

type Store = Pick<SnapshotStore, "newestName" | "size" | "pieces">;
type Core = Pick<NodeCore, "snapshotSender"> & { readonly serviceSince: number };

export function snapshotEndpoint(store: Store, core: Core, clock: Clock = systemClock) {
  const places = new SendingPlaces();

  /** @throws RequestError `not-found`, `method-not-allowed`, `malformed`, `overloaded`. */
  async function handle(request: Omit<ApiRequest, "body">): Promise<Answer | FileAnswer> {
    const { method, callerCertificate } = request;
    const sender = core.snapshotSender(callerCertificate);
    // A joiner then asks to join without a snapshot. It gets one when members have signed for it.
    if (!sender) throw new RequestError("not-found", "This node shows its snapshots only to nodes of the service.");
    const { path, query } = parseTarget(request.path);
    if (method !== "GET" && method !== "HEAD") throw methodNotAllowed(method, ["GET"]);
    if (path === PATH) return redirect(query.since);
    return file(path.slice(PATH.length + 1), request, sender === "node");
  }

  async function redirect(since = "0"): Promise<Answer> {
    if (!Seqno.test(since)) throw new RequestError("malformed", '"since" must be a sequence number.');
    const name = await store.newestName();
    // Joiners refuse a snapshot from before the current identity of the service.
    if (name === undefined || name.seqno < Math.max(Number(since), core.serviceSince)) {
      throw new RequestError("not-found", "This node has no such snapshot. Ask another node, or try again later.");
    }
    return { status: 308, body: utf8("{}"), location: `${PATH}/${name.name}` };
  }

  async function file(name: string, request: Omit<ApiRequest, "body">, isKnown: boolean): Promise<FileAnswer | Answer> {
    const { method, headers: asked, remoteAddress } = request;
    const size = parseSnapshotName(name)?.committed === true ? await store.size(name) : undefined;
    if (size === undefined)
      throw new RequestError("not-found", "This node no longer has this snapshot. Ask for the newest one.");
    // RFC 9110 §13.1.5: the file has no validator, so this condition is false.
    const part = asked["if-range"] === undefined ? rangeIn(asked.range, size) : undefined;
    const headers = { "content-type": "application/octet-stream", "accept-ranges": "bytes" };
    if (part === "unsatisfiable") {
      return { status: 416, body: utf8("{}"), headers: { "content-range": `bytes */${size}` } };
    }
    const { from, bytes } = part ?? { from: 0, bytes: size };
    const place = places.take(remoteNetwork(remoteAddress ?? ""), isKnown, clock.nowMs());
    if (place === undefined) {
      throw new RequestError(
        "overloaded",
        "This node is already sending too many snapshots. Ask another node, or try again later.",
      );
    }
    return {
      status: part === undefined ? 200 : 206,
      headers:
        part === undefined ? headers : { ...headers, "content-range": `bytes ${from}-${from + bytes - 1}/${size}` },
      bytes,
      pieces: method === "HEAD" ? nothing() : place.count(store.pieces(name, from, bytes)),
      timeoutMs: sendingTimeoutMs(bytes),
      givesWay: place.lost,
      done: () => place.free(),
    };
  }

  return { handle };
}

/**
 * @returns undefined for the whole file. A header in an unknown form also means the whole file
 *   (RFC 9110 §14.2).
 */
function rangeIn(
  header: string | undefined,
  size: number,
): { readonly from: number; readonly bytes: number } | "unsatisfiable" | undefined {
  const [, first, last] = Range.exec(header ?? "") ?? [];
  if (first === undefined || (last !== undefined && Number(last) < Number(first))) return undefined;
  const from = Number(first);
  if (from >= size) return "unsatisfiable";
  const end = Math.min(last === undefined ? size - 1 : Number(last), size - 1);
  return { from, bytes: end - from + 1 };
}

async function* nothing(): AsyncGenerator<Uint8Array, void, undefined> {}
