import { checkCall } from "@sealane/wire/session";
import { expect, test } from "vitest";
import { headersNamed } from "./http-forms.js";

test.each([
  ["a=1,\tb=2", { tracestate: "a=1, b=2" }],
  ["a=é", {}],
])("a backup can forward a request with the tracestate %j", (tracestate, expected) => {
  const headers = headersNamed(["tracestate", "x-user"], { tracestate, "x-user": "ada", cookie: "a" });
  expect(headers).toEqual({ ...expected, "x-user": "ada" });
  expect(checkCall({ method: "GET", path: "/", headers })).toBeUndefined();
});
