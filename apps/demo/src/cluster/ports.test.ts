import { createServer } from "node:net";
import { freePorts } from "@sealane/node/testing";
import { expect, onTestFinished, test } from "vitest";
import { choosePorts, listen } from "./ports.js";

test("a port that is not named or is taken gives way to one below the system's own range", async () => {
  const other = createServer();
  onTestFinished(() => void other.close());
  const taken = await listen(other, 0);
  const [free] = await freePorts(1);
  const ports = await choosePorts([taken, free, ...Array.from({ length: 20 }, () => undefined)]);
  expect(ports[1]).toBe(free);
  expect(new Set(ports).size).toBe(22);
  expect(ports.filter((port) => port < 1_024 || port >= 32_768)).toEqual([]);
});
