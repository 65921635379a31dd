/** Draws 90 schemas with migrations, and erases and holds events by queries. */
import { beforeEach, describe } from "vitest";
import { testDrawnSelections } from "./drawn-selections.js";
import { useServer } from "./server.js";

describe("erasure by a query", () => {
  const server = useServer();
  // Each check and export reads the batches of all logs in its ledger.
  beforeEach(server.newLedger);
  testDrawnSelections(server, 90);
});
