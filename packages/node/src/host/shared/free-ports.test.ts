import { spawn } from "node:child_process";
import crypto from "node:crypto";
import { once } from "node:events";
import { syncBuiltinESMExports } from "node:module";
import { createServer } from "node:net";
import { expect, onTestFinished, test, vi } from "vitest";
import { freePorts } from "./free-ports.js";

/** The next draw gives this port. */
function drawNext(port) {
  const draw = vi.spyOn(crypto, "randomInt").mockReturnValueOnce(port);
  syncBuiltinESMExports();
  onTestFinished(() => {
    draw.mockRestore();
    syncBuiltinESMExports();
  });
  return draw;
}

test("a port is not given out again while its server is down, and the server can take it", async () => {
  const [port] = await freePorts(1);
  const draw = drawNext(port);
  expect(await freePorts(1)).not.toContain(port);
  expect(draw).toHaveNthReturnedWith(1, port);

  const server = createServer().listen(port, "127.0.0.1");
  await once(server, "listening");
  server.close();
});

test("a port that another process got is not given out", async () => {
  const program = `import { freePorts } from "@sealane/node/testing";
    console.log(String(await freePorts(1)));
    process.stdin.resume();`;
  const other = spawn(process.execPath, ["--input-type=module", "-e", program], { cwd: import.meta.dirname });
  onTestFinished(() => void other.kill());
  const port = Number(String(await once(other.stdout, "data")));
  expect(port).toBeGreaterThan(0);
  const draw = drawNext(port);
  expect(await freePorts(1)).not.toContain(port);
  expect(draw).toHaveNthReturnedWith(1, port);
});

test("a port on which a server listens is not given out", async () => {
  const server = createServer().listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const { port } = server.address();
  const draw = drawNext(port);
  expect(await freePorts(1)).not.toContain(port);
  expect(draw).toHaveNthReturnedWith(1, port);
});

test("the claims keep no process alive", async () => {
  expect(new Set(await freePorts(300)).size).toBe(300);
  await expect.poll(() => process.getActiveResourcesInfo()).not.toContain("UDPWrap");
});
