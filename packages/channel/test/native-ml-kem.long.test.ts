/** The library for ML-KEM at one end, and the native code of Node.js at the other. */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import { createCredentials } from "../src/tcp.js";
import { VECTORS } from "./vectors.js";

const run = promisify(execFile);
const file = (name: string) => fileURLToPath(new URL(name, import.meta.url));
/** Without this function a channel takes the library. */
const WITHOUT_ML_KEM = "data:text/javascript,delete process.getBuiltinModule('node:crypto').encapsulate";
/** In FIPS mode, OpenSSL can have the functions without the algorithm. */
const WITHOUT_ALGORITHM = `data:text/javascript,process.getBuiltinModule('node:crypto').encapsulate = () => { throw new Error('unsupported'); }`;
const ENDS = {
  missing: [process.execPath, "--import", WITHOUT_ALGORITHM, file("tcp/echo.mjs")],
  native: [process.execPath, file("tcp/echo.mjs")],
  library: [process.execPath, "--import", WITHOUT_ML_KEM, file("tcp/echo.mjs")],
};

test("Node.js alone gets the published vectors from the specification", async () => {
  expect((await run(process.execPath, [file("check-vectors.mjs"), VECTORS])).stdout).toBe("The vectors are right.\n");
});

test("the native code refuses an invalid key as the library does", async () => {
  const code = `
    const { mlKem } = (await import("@sealane/crypto/native")).nativeSuite;
    const withLast = (value) => new Uint8Array(1568).with(1534, (value & 15) << 4).with(1535, value >> 4);
    for (const key of [withLast(3328), withLast(3329), new Uint8Array(1567)]) {
      try { console.log(String(mlKem.encapsulate(key).secret.length)); } catch (error) { console.log(error.code); }
    }`;
  const { stdout } = await run(process.execPath, ["--input-type=module", "-e", code], { cwd: file(".") });
  expect(stdout).toBe("32\nmalformed\nmalformed\n");
});

test.each([
  ["native", "library"],
  ["library", "native"],
  ["missing", "missing"],
])("a listener with the %s ML-KEM and a dialler with the %s one agree", async (listens, dials) => {
  const { server, client } = createCredentials("server", "client");
  const [[listening, ...own], [dialling, ...args]] = [ENDS[listens], ENDS[dials]];
  const listener = spawn(listening, own, { env: { CREDENTIALS: server }, stdio: ["ignore", "pipe", "inherit"] });
  onTestFinished(() => void listener.kill());
  const ended = once(listener, "exit");
  const { port, isNative } = JSON.parse(String(await once(listener.stdout, "data")));
  const { stdout } = await run(dialling, [...args, port], { env: { CREDENTIALS: client } });
  expect([isNative, JSON.parse(stdout).isNative]).toEqual([listens === "native", dials === "native"]);
  expect(await ended).toEqual([0, null]);
});
