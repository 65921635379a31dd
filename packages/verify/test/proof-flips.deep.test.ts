/** Flips each bit of a proof. The verifier must accept none of the results. */
import { test } from "vitest";
import { expectFlipsRefused } from "./story.js";

test("no changed bit of a page or a proof is accepted", () => expectFlipsRefused(1));
