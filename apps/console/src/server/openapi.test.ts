import { expect, test } from "vitest";
import { endpointsOf } from "./openapi.js";

test("the example of a body has its required fields, also if its schema names itself", () => {
  const tree = { $ref: "#/components/schemas/Tree" };
  const properties = { size: { type: "integer", exclusiveMinimum: 0 }, kind: { enum: ["oak"] }, next: tree, note: {} };
  const { endpoints } = endpointsOf({
    paths: {
      "/trees": {
        post: { requestBody: { content: { "application/json": { schema: tree } } }, security: [{}, { a: [] }] },
      },
    },
    components: { schemas: { Tree: { type: "object", properties, required: ["size", "kind", "next"] } } },
  });
  expect(endpoints).toMatchObject([{ method: "POST", path: "/trees", needsCaller: false }]);
  expect(endpoints[0]?.body?.example).toMatch(/^\{"size":1,"kind":"oak","next":\{"size":1,.*"next":null\}+$/);
});
