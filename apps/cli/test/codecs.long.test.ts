import { test } from "vitest";
import { expectCodecsShown } from "./shown-codecs.js";

test("every built-in codec shows as itself in a proof, the report, the console and the commands", () =>
  expectCodecsShown(8));
