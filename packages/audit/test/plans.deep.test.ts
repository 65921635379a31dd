/** This log is so large that the commands work in steps, and that its index has a full window. */
import { test } from "vitest";
import { expectBoundedPlans } from "./plans.js";
import { useServer } from "./server.js";

const server = useServer();

test("each command reads a bounded number of buffers without statistics", () => expectBoundedPlans(server, 6_000));
