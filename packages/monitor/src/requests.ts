/**
 * Follows the requests of clients from their arrival to their answer, and makes a span of each one.
 * Without an SDK of OpenTelemetry in the process, these spans do nothing.
 */
import { context, propagation, type Span, SpanKind, SpanStatusCode, trace } from "@opentelemetry/api";
import type { NodeEvent } from "@sealane/node";

export interface AnsweredRequest {
  readonly route: string;
  readonly status: number;
  readonly durationMs: number;
}

interface OpenRequest {
  readonly route: string;
  readonly atMs: number;
  readonly span: Span;
}

/** More than a node lets wait. */
const OPEN_MAX = 65_536;

export class Requests {
  readonly #open = new Map<number, OpenRequest>();

  /** @returns the request that this event ends. */
  handleEvent(event: NodeEvent): AnsweredRequest | undefined {
    if (event.type === "asked") {
      this.#open.set(event.id, opened(event));
      for (const id of this.#open.keys()) {
        if (this.#open.size <= OPEN_MAX) break;
        this.#open.delete(id); // its client went away before the answer
      }
    }
    if (event.type !== "answered") return undefined;
    const request = this.#open.get(event.id);
    if (request === undefined) return undefined; // No route fitted the request.
    this.#open.delete(event.id);
    const { route, atMs, span } = request;
    const { status } = event;
    span.setAttribute("http.response.status_code", status);
    if (status >= 500) span.setStatus({ code: SpanStatusCode.ERROR });
    span.end(event.atMs);
    return { route, status, durationMs: event.atMs - atMs };
  }
}

/** Whether the process has an SDK. This span never ends, so nothing exports it. */
export function isTraced(): boolean {
  return trace.isSpanContextValid(trace.getTracer("@sealane/monitor").startSpan("probe").spanContext());
}

function opened({
  route,
  atMs,
  path: sent,
  traceparent,
  tracestate,
}: Extract<NodeEvent, { type: "asked" }>): OpenRequest {
  const parent =
    traceparent === undefined ? context.active() : propagation.extract(context.active(), { traceparent, tracestate });
  const [method = "", path = ""] = route.split(" ");
  const attributes = {
    "http.request.method": method,
    "http.route": path,
    "url.path": sent ?? path,
    "url.scheme": "https",
  };
  const span = trace
    .getTracer("@sealane/monitor")
    .startSpan(route, { kind: SpanKind.SERVER, startTime: atMs, attributes }, parent);
  return { route, atMs, span };
}
