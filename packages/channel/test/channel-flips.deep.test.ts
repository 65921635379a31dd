/**
 * Changes every third bit of each message, one at a time. So each byte is changed in several ways.
 * In the long messages of version 3 it is every seventh bit, which still changes each byte.
 */
import { describe, expect, it } from "vitest";
import { flip } from "./harness.js";
import { isOpen, scenes } from "./hostile.js";

describe.each([1, 2, 3] as const)("version %i", (version) => {
  it.each(scenes(version).map((scene) => [scene.name, scene] as const))(
    "refuses a %s with a changed bit",
    (_, scene) => {
      const taken: number[] = [];
      for (let bit = 0; bit < 8 * scene.genuine.length; bit += version === 3 ? 7 : 3) {
        if (!isOpen(scene, bit >> 3) && !scene.refuses(flip(scene.genuine, bit))) taken.push(bit);
      }
      expect(taken).toEqual([]);
      expect(scene.takesGenuine()).toBe(true);
    },
  );
});
