import { expect, test } from "vitest";
import { noRecords } from "./rows.js";

const numbered = (prefix, count) => Array.from({ length: count }, (_, index) => `${prefix}${index}`);
const SERVICE = [...numbered("public:ccf.gov.", 20), ...numbered("public:sealane.gov.", 10)];

test.each([
  [["invoices", "public:prices", ...SERVICE], "invoices, public:prices, and 30 more"],
  [numbered("m", 11), `${numbered("m", 10).join(", ")}, and 1 more`],
  [SERVICE, `${SERVICE.slice(0, 10).join(", ")}, and 20 more`],
])("an error offers the application's maps, and counts the rest: %#", async (names, offered) => {
  const client = { call: async () => ({ maps: names.map((name) => ({ name })) }) };
  const { message } = await noRecords(client, "Name a map", undefined);
  expect(message).toBe(
    `this application has no records. Name a map. You may list ${offered} (see "sealane call GET /node/maps")`,
  );
});
