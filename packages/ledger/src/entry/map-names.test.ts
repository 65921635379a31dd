import { concatBytes, utf8 } from "@sealane/wire";
import { expect, test } from "vitest";
import { bytesOfName, nameOf } from "./map-names.js";

test("names that share their length and last byte are told apart, however many there are", () => {
  for (let round = 0; round < 2; round++) {
    for (let index = 0; index < 300; index++) {
      const name = `${index}é.map`;
      const source = concatBytes(utf8("ab"), bytesOfName(name), utf8("c"));
      expect(nameOf(source.subarray(2, -1))).toBe(name);
      expect(bytesOfName(name)).toEqual(utf8(name));
    }
  }
});

test("a kept name does not change with the memory that it came from", () => {
  const source = utf8("ships");
  expect(nameOf(source.subarray(0, 5))).toBe("ships");
  source.set(utf8("shops"));
  expect(nameOf(source.subarray(0, 5))).toBe("shops");
  source[2] = 0xff;
  expect(() => nameOf(source.subarray(0, 5))).toThrow("UTF-8");
});
