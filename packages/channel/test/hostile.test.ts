/** Cuts and changes each message. `channel-flips.deep.test.ts` changes many more bits. */
import { concatBytes } from "@sealane/wire";
import { describe, expect, it } from "vitest";
import { flip } from "./harness.js";
import { isOpen, scenes } from "./hostile.js";

/** In bits. It is a prime, so the sample meets every kind of field. */
const STEP = 397;

describe.each([1, 2, 3] as const)("version %i", (version) => {
  it.each(scenes(version).map((scene) => [scene.name, scene] as const))(
    "refuses a %s that is cut short",
    (_, scene) => {
      const taken = Array.from(scene.genuine.keys()).filter((length) => !scene.refuses(scene.genuine.slice(0, length)));
      expect(taken).toEqual([]);
      expect(scene.takesGenuine()).toBe(true);
    },
  );

  it.each(scenes(version).map((scene) => [scene.name, scene] as const))(
    "refuses a %s with a changed bit",
    (_, scene) => {
      const taken: number[] = [];
      for (let bit = 0; bit < 8 * scene.genuine.length; bit += STEP) {
        if (!isOpen(scene, bit >> 3) && !scene.refuses(flip(scene.genuine, bit))) taken.push(bit);
      }
      expect(taken).toEqual([]);
      expect(scene.takesGenuine()).toBe(true);
    },
  );

  it.each(scenes(version).map((scene) => [scene.name, scene] as const))(
    "refuses a %s with another byte behind it, except where ledger entries may follow",
    (_, scene) => {
      const longer = concatBytes(scene.genuine, Uint8Array.of(0));
      expect(scene.refuses(longer)).toBe(scene.name !== "consensus record");
    },
  );
});
