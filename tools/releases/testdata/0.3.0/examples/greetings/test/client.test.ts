/** A client that knows the types of the application, and nothing of its code. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type ApplicationClient, connect } from "@sealane/client";
import { startNode } from "@sealane/node";
import { expect, expectTypeOf, onTestFinished, test } from "vitest";
import type { greetingsApp } from "../src/app.js";

type Api = ApplicationClient<typeof greetingsApp>;

test("the client calls the endpoints by their names", async () => {
  const dataDir = await mkdtemp(join(tmpdir(), "greetings-"));
  const { greetingsApp: app } = await import("../src/app.js");
  const node = await startNode({ app, dataDir, service: { type: "new" } });
  onTestFinished(async () => {
    await node.stop();
    await rm(dataDir, { recursive: true });
  });
  const { apiUrl, serviceCertificate } = node;
  const api = connect<typeof greetingsApp>({ urls: [apiUrl], serviceCertificate });
  const params = { name: "ada" };
  const { txId, changes } = await api.call("PUT /greetings/:name", { params, body: { text: "Good morning" } });
  expect(changes).toBe(1);
  expect(await api.call("GET /greetings/:name", { params })).toEqual({ name: "ada", text: "Good morning", changes: 1 });
  expect(await api.call("GET /greetings")).toEqual({ names: ["ada"] });
  expect((await api.receipt(txId)).receipt.length).toBeGreaterThan(0);
});

test("the compiler knows what an endpoint takes and returns", () => {
  const wrong = (api: Api): unknown[] => [
    // @ts-expect-error there is no such endpoint
    api.call("GET /greeting"),
    // @ts-expect-error the parameter is missing
    api.call("GET /greetings/:name"),
    // @ts-expect-error the parameter has another name
    api.call("GET /greetings/:name", { params: { id: "ada" } }),
    // @ts-expect-error the body is missing
    api.call("PUT /greetings/:name", { params: { name: "ada" } }),
    // @ts-expect-error the text is a string
    api.call("PUT /greetings/:name", { params: { name: "ada" }, body: { text: 1 } }),
    // @ts-expect-error a read has no body
    api.call("GET /greetings", { body: { text: "" } }),
  ];
  expect(wrong).toBeTypeOf("function");
  const right = (api: Api) => api.call("DELETE /greetings/:name", { params: { name: "ada" } });
  expectTypeOf<Awaited<ReturnType<typeof right>>>().toEqualTypeOf<{
    name: string;
    readonly txId: string;
    readonly status: "committed" | "pending";
  }>();
});
