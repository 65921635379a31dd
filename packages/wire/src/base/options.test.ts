import { expect, test } from "vitest";
import { ANY, checkOptions, FLAG } from "./options.js";

const KNOWN = { signal: ANY, watch: FLAG };
const check = (options: unknown) => () => checkOptions("list", options, KNOWN);

test.each([undefined, {}, { signal: 1, watch: false }, { watch: undefined, other: undefined }])(
  "takes %o",
  (options) => {
    expect(check(options)).not.toThrow();
  },
);

test.each(["at", "toString", "constructor"])("names the unknown option %s, but not its value", (name) => {
  expect(check({ [name]: "secret" })).toThrow(new TypeError(`list has no option "${name}". It has signal, watch`));
});

test("finds an inherited option", () => {
  expect(check(Object.create({ at: 1 }))).toThrow('no option "at"');
});

test("refuses a value that the option cannot have", () => {
  expect(check({ watch: "false" })).toThrow('the option "watch" of list must be true or false');
});

test.each([null, "text", 5, new Date(), new Map([["at", 1]]), AbortSignal.abort(), [[]]])(
  "refuses %o in place of the options",
  (options) => {
    expect(check(options)).toThrow("list takes its options as a plain object");
  },
);

test("throws the error that the caller makes", () => {
  expect(() => checkOptions("list", { at: 1 }, KNOWN, (message) => new RangeError(message))).toThrow(RangeError);
});
