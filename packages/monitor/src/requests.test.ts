import { propagation, trace } from "@opentelemetry/api";
import { W3CTraceContextPropagator } from "@opentelemetry/core";
import { InMemorySpanExporter, SimpleSpanProcessor, TracerProvider } from "@opentelemetry/sdk-trace";
import { expect, test } from "vitest";
import { isTraced, Requests } from "./requests.js";

const exporter = new InMemorySpanExporter();
trace.setGlobalTracerProvider(new TracerProvider({ spanProcessors: [new SimpleSpanProcessor({ exporter })] }));
propagation.setGlobalPropagator(new W3CTraceContextPropagator());

test("an SDK is noticed without a span that it would export", () => {
  expect([isTraced(), exporter.getFinishedSpans()]).toEqual([true, []]);
});

test("a request is a span in the trace of its client, and ends with its answer", () => {
  const requests = new Requests();
  const startMs = Date.now();
  const traceId = "0af7651916cd43dd8448eb211c80319c";
  const traceparent = `00-${traceId}-b7ad6b7169203331-01`;
  requests.handleEvent({
    type: "asked",
    id: 7,
    route: "PUT /records/:key",
    path: "/records/ship",
    traceparent,
    tracestate: "vendor=a",
    atMs: startMs,
  });
  expect(requests.handleEvent({ type: "answered", id: 8, status: 404, atMs: startMs + 10 })).toBeUndefined();
  const answered = requests.handleEvent({ type: "answered", id: 7, status: 503, atMs: startMs + 12 });
  expect(answered).toEqual({ route: "PUT /records/:key", status: 503, durationMs: 12 });

  const [span] = exporter.getFinishedSpans();
  expect(span).toMatchObject({ name: "PUT /records/:key", duration: [0, 12_000_000] });
  expect(span?.spanContext().traceId).toBe(traceId);
  expect(span?.spanContext().traceState?.serialize()).toBe("vendor=a");
  expect(span?.attributes).toEqual({
    "http.request.method": "PUT",
    "http.route": "/records/:key",
    "http.response.status_code": 503,
    "url.path": "/records/ship",
    "url.scheme": "https",
  });
});
