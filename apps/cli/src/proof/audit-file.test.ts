import { mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { writeAuditFile } from "./audit-file.js";

const EXAMPLES = await readFile(new URL("../../../../docs/spec/proof-examples.md", import.meta.url), "utf8");
const [pem] = /-----BEGIN CERTIFICATE-----.*?-----END CERTIFICATE-----\n/s.exec(EXAMPLES);

/** Writes a file whose one page is false. */
async function writing(flags, more) {
  const io = { onStopSignal: () => () => {}, printLine: async () => true, warnLine() {} };
  async function* pages() {
    yield { page: "{}", changes: [], facts: {} };
  }
  const make = (write) => write({ pem, version: 2, pages: pages() });
  await writeAuditFile(io, flags, more, { make, describe: () => ({}), json: () => ({}) });
}

async function folder() {
  const dir = await mkdtemp(join(tmpdir(), "sealane-out-"));
  onTestFinished(() => rm(dir, { recursive: true }));
  await writeFile(join(dir, "service.pem"), pem);
  return { dir, out: join(dir, "audit.html"), serviceCert: join(dir, "service.pem") };
}

test("--force keeps the old file if the new one fails its last check", async () => {
  const { dir, out, serviceCert } = await folder();
  await writeFile(out, "old");
  await expect(writing({ out, serviceCert, force: true }, { callers: true })).rejects.toThrow("is not valid");
  expect((await readFile(out, "utf8")).slice(0, 20)).toBe("old");
  expect((await readdir(dir)).sort()).toEqual(["audit.html", "service.pem"]);
});
