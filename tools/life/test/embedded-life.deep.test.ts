/** Runs a life on real processes that begins as an embedded ledger. */
import { test } from "vitest";
import { expectGoodLife } from "./support.js";

test("a ledger that began embedded keeps every promise through an archive and a restore", () =>
  expectGoodLife({ seed: 4, isEmbedded: true, steps: ["archive", "restore"] }, true));
