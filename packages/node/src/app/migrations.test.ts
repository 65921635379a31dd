import { fromUtf8 } from "@sealane/wire";
import { expect, it } from "vitest";
import { LoneCore } from "../../test/lone-core.js";
import { defineApp } from "./app.js";
import { migration } from "./migrations.js";

it("only the operator hears why a migration failed, because the reason may quote data", () => {
  const app = defineApp({
    name: "failing",
    endpoints: {},
    migrations: [
      migration("count", () => {
        throw new Error("zora owes 7");
      }),
    ],
  });
  const lone = new LoneCore({}, undefined, undefined, { app, observe: true });
  const events = lone.settle().flatMap((output) => (output.type === "event" ? [output.event] : []));
  const failure = expect.stringContaining("zora owes 7");
  expect(events).toContainEqual(expect.objectContaining({ type: "migration", name: "count", failure }));

  const request = { id: 0, method: "GET", path: "/node/upgrade", body: new Uint8Array(0) };
  lone.core.handle({ type: "request", request }, lone.nowMs);
  const answer = lone.settle().find((output) => output.type === "respond");
  const text = fromUtf8(answer?.body ?? request.body);
  expect(JSON.parse(text)).toMatchObject({ application: { current: "count", failure: expect.any(String) } });
  expect(text).not.toContain("zora");
});
