/** A data directory that an early version wrote still opens. */
import { chmod, readFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { defineApp, migration, startNode } from "../src/index.js";
import { copyOf, get, put, refused, resume, verifyDirectory } from "./support.js";

const OLD = fileURLToPath(new URL("fixtures/data-directory", import.meta.url));

const anyPort = { host: "127.0.0.1", port: 0 };

async function oldDirectory(): Promise<string> {
  const dir = await copyOf(OLD);
  await chmod(join(dir, "node.private.json"), 0o600); // Git does not store this mode.
  return dir;
}

it("a node of an early version comes back with its records, and takes writes", async () => {
  const dir = await oldDirectory();
  const opened = await resume(dir, { public: true, node: anyPort, api: anyPort });
  await put(opened, "new", "kept");
  expect(await get(opened, "ship-25")).toEqual({ name: "ship 25", berth: 25 });
  expect(await get(opened, "two-1")).toEqual({ name: "with two", berth: 2 });
  await opened.node.stop();
  const serviceCertificate = await readFile(join(OLD, "service.pem"), "utf8");
  expect(await verifyDirectory(dir, serviceCertificate)).toMatchObject({ ok: true, unsigned: 0 });
});

it("an application with migrations has to wait until the service can record them", async () => {
  const dataDir = await oldDirectory();
  const app = defineApp({ name: "new", endpoints: {}, migrations: [migration("change all", () => {})] });
  const started = startNode({ app, dataDir, service: { type: "resume" }, node: anyPort, api: anyPort });
  await expect(started).rejects.toEqual(refused("application-too-new"));
});
