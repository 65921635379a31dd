/** What `@sealane/node/core` offered in release 0.1.0, on top of today's endpoints. */
import type { MapHandle, Reader, Transaction } from "@sealane/kv";
import type { z } from "zod";
import { type RoutedRequest, refuseBody } from "./accept.js";
import { atOnce } from "./at-once.js";
import { everyone } from "./callers.js";
import {
  type Endpoint,
  type KeyHistory as HistoryOfKey,
  type WriteEndpoint as WritingEndpoint,
  write,
} from "./endpoint.js";
import { detailed, type ReplyDetails } from "./reply.js";

/** What a handler of release 0.1.0 knows about a request. */
interface PlainRequest<Body> {
  readonly params: Readonly<Record<string, string>>;
  readonly query: Readonly<Record<string, string>>;
  readonly body: Body;
  /** The certificate (DER) that the client showed in TLS, self-signed or not. */
  readonly callerCertificate?: Uint8Array;
}

/** @deprecated Return the body itself, or `detailed(body, details)`. */
export interface EndpointReply extends ReplyDetails {
  readonly body: Readonly<Record<string, unknown>>;
}

/** @deprecated Use `read`. */
export type ReadHandler = (reader: Reader, request: PlainRequest<undefined>) => EndpointReply;

/** @deprecated Use `write`. */
export interface WriteEndpoint<Body> {
  readonly body?: z.ZodType<Body>;
  handler(tx: Transaction, request: PlainRequest<Body>): EndpointReply;
}

/** @deprecated Use `history`. */
export type HistoryHandler = (request: PlainRequest<undefined>) => KeyHistory;

/** @deprecated Use `history`. */
export type KeyHistory = HistoryOfKey;

/** @deprecated Use `history({ allow, map, key })`. */
export function keyHistory<K, V>(map: MapHandle<K, V>, key: K): KeyHistory {
  return { map: map.name, key: map.key.encode(key), show: (value) => map.value.decode(value) };
}

/** How `defineApp` took endpoints in release 0.1.0. Everyone may use them. */
export interface HandlersByKind<Bodies> {
  /** @deprecated Use `endpoints` and `read`. */
  readonly reads?: Readonly<Record<string, ReadHandler>>;
  /** @deprecated Use `endpoints` and `write`. */
  readonly writes?: { readonly [Key in keyof Bodies]: WriteEndpoint<Bodies[Key]> };
  /** @deprecated Use `endpoints` and `history`. */
  readonly histories?: Readonly<Record<string, HistoryHandler>>;
}

export function endpointsOf<Bodies>(definition: HandlersByKind<Bodies>): Readonly<Record<string, Endpoint>> {
  const { reads = {}, writes = {}, histories = {} } = definition;
  const description = { isOpen: true };
  const endpoints: Record<string, Endpoint> = {};
  for (const [key, handler] of Object.entries(histories)) {
    endpoints[key] = { type: "history", description, run: (_, raw) => atOnce(handler(withoutBody(raw))) };
  }
  for (const [key, handler] of Object.entries(reads)) {
    endpoints[key] = { type: "read", description, run: (state, raw) => replyOf(handler(state, withoutBody(raw))) };
  }
  for (const [key, endpoint] of Object.entries<WriteEndpoint<unknown>>(writes)) {
    // `write` does not show the certificate to its handler. So each request gets its own handler.
    const writeFor = (raw: RoutedRequest) =>
      write({
        allow: everyone,
        ...(endpoint.body && { body: endpoint.body }),
        handler: (tx, { body }) => replyOf(endpoint.handler(tx, plainRequest(raw, body))),
      }) as WritingEndpoint; // `write` makes no other kind
    endpoints[key] = {
      type: "write",
      description: { ...description, body: endpoint.body },
      run: (tx, raw, circumstances) => writeFor(raw).run(tx, raw, circumstances),
    };
  }
  return endpoints;
}

function withoutBody(raw: RoutedRequest): PlainRequest<undefined> {
  refuseBody(raw.body);
  return plainRequest(raw, undefined);
}

function plainRequest<Body>({ params, query, callerCertificate }: RoutedRequest, body: Body): PlainRequest<Body> {
  return { params, query, body, ...(callerCertificate && { callerCertificate }) };
}

function replyOf(reply: EndpointReply) {
  const { body, ...details } = atOnce(reply);
  return detailed(body, details);
}

/**
 * The times of a certificate that began an hour ago, for clients whose clocks are behind.
 * @deprecated Use `ALWAYS`. The certificates of a service do not end.
 */
export function validity(nowMs: number, days: number): { notBefore: Date; notAfter: Date } {
  return { notBefore: new Date(nowMs - 3_600_000), notAfter: new Date(nowMs + days * 86_400_000) };
}
