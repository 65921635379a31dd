import { expect, test } from "vitest";
import { auditSettingsOf } from "./settings.js";

const read = (text: string) => auditSettingsOf(text, "audit.yaml");

test("reads each way to name tables, columns and roles", () => {
  expect(
    read(
      "name: 01\r\ntables:\r\n  a:\r\n  b: { person: no, omit: pin }\r\n  c: { person: null, reveal: [x, y] }\r\nrelays: app",
    ),
  ).toEqual({
    name: "01",
    tables: { a: {}, b: { person: "no", omit: ["pin"] }, c: { person: null, reveal: ["x", "y"] } },
    writers: [],
    relays: ["app"],
  });
  expect(read("tables: [a, b]").tables).toEqual({ a: {}, b: {} });
  expect(read('{"tables": {"a": {"omit": ["pin"]}}}').tables).toEqual({ a: { omit: ["pin"] } });
});

test.each([
  ["", "names no table"],
  ["table: [a]", 'has no setting "table"'],
  ["tables: a", "must have lines"],
  ["tables:\n  a:\n    omits: pin", 'the table a has no setting "omits"'],
  ["tables:\n  a:\n    omit:", "needs one name"],
  ["tables:\n  a:\n    person: [a, b]", "needs one name"],
  ["tables:\n  a:\n  a: { omit: pin }", "not valid YAML"],
  ["tables:\n\ta:", "not valid YAML"],
])("refuses %j", (text, message) => {
  expect(() => read(text)).toThrow(message);
});
