/** Draws 30 values of each built-in codec, and checks every place that shows one. */
import { test } from "vitest";
import { expectCodecsShown } from "./shown-codecs.js";

test("every built-in codec shows as itself in a proof, the report, the console and the commands", () =>
  expectCodecsShown(30));
