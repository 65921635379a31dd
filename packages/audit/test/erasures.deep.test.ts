/** Draws 100 schemas for the audit log, with erasures, holds and restores. */
import { beforeEach, describe } from "vitest";
import { testDrawnLives } from "./drawn-lives.js";
import { useServer } from "./server.js";

describe("forgetting", () => {
  const server = useServer();
  // Each check and export reads the batches of all logs in its ledger.
  beforeEach(server.newLedger);
  testDrawnLives(server, 100);
});
