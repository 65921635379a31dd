/**
 * The work of the database is bounded, whatever its statistics say. The second log is so large that
 * the commands work in steps, and that its index has a full window.
 */
import { test } from "vitest";
import { expectBoundedPlans } from "./plans.js";
import { useServer } from "./server.js";

const server = useServer();

test.each([600, 6_000])("each command reads a bounded number of buffers without statistics (%i)", (size) =>
  expectBoundedPlans(server, size),
);
