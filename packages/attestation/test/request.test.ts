/** Asks a stand-in for configfs-tsm, and directories that are not configfs. */
import * as fs from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { type AttestationErrorCode, requestQuote, type TsmFiles } from "../src/index.js";
import { TSM_DIRECTORY } from "../src/snp/request.js";
import { madeUpAmd } from "../src/testing.js";

const NODE = "12".repeat(32);
const amd = madeUpAmd();
const machine = amd.machine();
const { files } = machine;

const failing = (code: string) => () => Promise.reject(Object.assign(new Error(code), { code }));
/** Changes what one file gives. */
const reading = (
  name: string,
  change: (bytes: Uint8Array, path: string) => Uint8Array | Promise<Uint8Array>,
): Partial<TsmFiles> => ({
  readFile: async (path) => (path.endsWith(name) ? change(await files.readFile(path), path) : files.readFile(path)),
});

test("requests at the same time each get their own quote, and leave nothing", async () => {
  const ids = [NODE, "34".repeat(32)];
  expect(await Promise.all(ids.map((id) => requestQuote(files, id)))).toEqual(ids.map(machine.quote));
  expect(machine.entries()).toEqual([]);
});

test("a guest below a monitor asks at its own privilege level", async () => {
  const quote = await requestQuote(amd.machine({ privilegeLevel: 2 }).files, NODE);
  expect(amd.verifyQuote(quote, 0)).toMatchObject({ privilegeLevel: 2 });
});

test.each<[AttestationErrorCode, string, Partial<TsmFiles>]>([
  ["no-device", "Only root", { mkdir: failing("EACCES") }],
  ["no-device", '"tdx_guest"', reading("provider", () => Buffer.from("tdx_guest\n"))],
  ["device-failed", "EIO", reading("outblob", failing("EIO"))],
  ["device-failed", "EBUSY", { writeFile: failing("EBUSY") }],
  ["device-failed", "other data", { writeFile: (path) => files.writeFile(path, new Uint8Array(64)) }],
  ["malformed", "1183 bytes", reading("outblob", (bytes) => bytes.subarray(1))],
  [
    "concurrent-request",
    "Another program",
    reading("outblob", async (bytes, path) => {
      await files.writeFile(path.replace("outblob", "inblob"), new Uint8Array(64));
      return bytes;
    }),
  ],
  ["no-endorsements", "cert_chain", reading("auxblob", failing("ENOENT"))],
  ["no-endorsements", "cert_chain", reading("auxblob", (bytes) => bytes.fill(0, 24, 48))],
  ["bad-endorsements", "table", reading("auxblob", (bytes) => bytes.subarray(0, 20))],
  ["bad-endorsements", "table", reading("auxblob", (bytes) => bytes.fill(0xff, 16, 24))],
  ["bad-endorsements", "damaged", reading("auxblob", (bytes) => bytes.fill(0, 96, 100))],
])("%s says %s, and removes its directory", async (code, part, change) => {
  await expect(requestQuote({ ...files, ...change }, NODE)).rejects.toMatchObject({
    code,
    message: expect.stringContaining(part),
  });
  expect(machine.entries()).toEqual([]);
});

test("without the host's certificates, the error says where they are, and the caller may give them", async () => {
  const bare = amd.machine({ product: "Turin", chipId: "0102030405060708", hostHasCertificates: false });
  const base = "https://kdsintf.amd.com/vcek/v1/Turin";
  await expect(requestQuote(bare.files, NODE)).rejects.toThrow(
    `${base}/0102030405060708?fmcSPL=1&blSPL=1&teeSPL=1&snpSPL=4&ucodeSPL=81 and ${base}/cert_chain`,
  );
  const endorsements = bare.endorsements
    .split(/(?=-----BEGIN)/)
    .reverse()
    .join("");
  expect(await requestQuote(bare.files, NODE, { endorsements })).toEqual(bare.quote(NODE));
});

test("a machine without configfs-tsm gets a clear error from real files", async () => {
  const directory = await fs.mkdtemp(join(tmpdir(), "sealane-tsm-"));
  onTestFinished(() => fs.rm(directory, { recursive: true }));
  await expect(requestQuote(fs, NODE, { directory: join(directory, "none") })).rejects.toMatchObject({
    code: "no-device",
    message: expect.stringContaining("Linux 6.7"),
  });
  await expect(requestQuote(fs, NODE, { directory })).rejects.toMatchObject({ code: "no-device" });
  expect(await fs.readdir(directory)).toEqual([]);
});

test("the stand-in refuses what the kernel refuses", async () => {
  const own = amd.machine().files;
  const entry = `${TSM_DIRECTORY}/entry`;
  await own.mkdir(entry);
  await expect(own.mkdir(entry)).rejects.toMatchObject({ code: "EEXIST" });
  await expect(own.readFile(`${entry}/outblob`)).rejects.toMatchObject({ code: "EINVAL" });
  await expect(own.writeFile(`${entry}/inblob`, new Uint8Array(65))).rejects.toMatchObject({ code: "EFBIG" });
  await expect(own.readFile(`${entry}/inblob`)).rejects.toMatchObject({ code: "EACCES" });
  await own.rmdir(entry);
  await expect(own.readFile(`${entry}/generation`)).rejects.toMatchObject({ code: "ENOENT" });
});
