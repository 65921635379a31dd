/** The releases in this package, and the checks that all their services share. */

import { existsSync, readdirSync } from "node:fs";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { connect } from "@sealane/client";
import { Auditor } from "@sealane/client/auditor";
import { verifyReceipt, webCrypto } from "@sealane/ledger/receipt";
import type { ListenOptions } from "@sealane/node";
import { freePorts } from "@sealane/node/testing";
import { SEALANE } from "@sealane/test-support/programs";
import { expect, onTestFinished } from "vitest";
import { ANYWHERE, movePaths, unpack } from "../src/archive.js";
import { contentAt, type Server } from "../src/ask.js";
import { Command, loadPrograms, PATIENCE_MS, type Programs } from "../src/programs.js";
import type { Report, ServiceReport } from "../src/report.js";
import { Service } from "../src/service.js";

const PACKAGE = fileURLToPath(new URL("..", import.meta.url));

export const RELEASES = readdirSync(PACKAGE)
  .filter((name) => existsSync(join(PACKAGE, name, "commit.txt")))
  .sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
/** CI runs the programs of the last release, and the deep run those of the older ones. */
export const LAST_RELEASE = RELEASES.at(-1) ?? "";
export const OLDER_RELEASES = RELEASES.slice(0, -1);

/** `pnpm test:long` builds it first. */
export const TODAY = new Command(SEALANE);

/** No client takes a port of this address while its node is down. */
export const LISTEN = ["--node", "127.0.0.2:0", "--api", "127.0.0.2:0"];

/** With port 0, a node would listen where it did before. That port may be taken by now. */
export async function freeAddress(): Promise<ListenOptions> {
  const [port = 0] = await freePorts(1);
  return { host: "127.0.0.1", port };
}

export async function temporaryDir(): Promise<string> {
  const dir = await mkdtemp(join(tmpdir(), "sealane-release-"));
  onTestFinished(() => rm(dir, { recursive: true, force: true, maxRetries: 5 }));
  return dir;
}

/** @returns the URL of the libraries of a release, for another process. */
export async function libraryOf(release: string): Promise<string> {
  const dir = await temporaryDir();
  await unpack(join(PACKAGE, release, "programs.json.br"), dir);
  return pathToFileURL(join(dir, "library.mjs")).href;
}

/** The modules `channel`, `tcp` and `native` of a release. */
export async function channelOf(release: string) {
  const dir = await temporaryDir();
  await unpack(join(PACKAGE, release, "channel.json.br"), dir);
  return import(pathToFileURL(join(dir, "library.mjs")).href);
}

/** @param folder - By default the programs get one that ends with the test. */
export async function programsOf(release: string, folder?: string): Promise<Programs> {
  const dir = folder ?? (await temporaryDir());
  await unpack(join(PACKAGE, release, "programs.json.br"), dir);
  return loadPrograms(release, dir);
}

export async function dataOf(release: string): Promise<{ readonly dir: string; readonly report: Report }> {
  const dir = await temporaryDir();
  await unpack(join(PACKAGE, release, "data.json.br"), dir);
  await movePaths(dir, ANYWHERE, dir);
  return { dir, report: JSON.parse(await readFile(join(dir, "report.json"), "utf8")) };
}

/** Its processes end with the test. */
export function serviceIn(dir: string, ...flags: readonly string[]): Service {
  const service = new Service(dir, ...flags);
  onTestFinished(() => service.kill());
  return service;
}

/** Today's client. It is closed after the test. */
export function clientOf({ apiUrl, serviceCertificate }: Server) {
  const client = connect({ urls: [apiUrl], serviceCertificate, timeoutMs: PATIENCE_MS });
  onTestFinished(() => client.close());
  return client;
}

/** The node says what the release said, and proves the same transactions. */
export async function expectWhole(server: Server, { contents, headers, receipts }: ServiceReport): Promise<void> {
  for (const [path, content] of Object.entries(contents)) {
    expect(await contentAt(server, path, headers), path).toEqual(content);
  }
  const client = clientOf(server);
  const crypto = webCrypto(globalThis.crypto.subtle);
  const auditor = new Auditor(client, { serviceCertificate: server.serviceCertificate ?? "" });
  const utf8 = (text: string) => new TextEncoder().encode(text);
  for (const { txId, serviceCertificate, json, cose, claims } of receipts) {
    const claimed = claims === undefined ? {} : { claims: utf8(claims) };
    const stored = { json: utf8(JSON.stringify(json)), cose: new Uint8Array(Buffer.from(cose, "base64")) };
    for (const form of ["json", "cose"] as const) {
      const before = await verifyReceipt(stored[form], { crypto, serviceCertificate, ...claimed });
      // The ledger of 0.1.0 holds the signature for COSE, so a recovery does not change who signs.
      const isStored = form === "cose" && (await contentAt(server, `/tx/${txId}/receipt?form=cose`)) === cose;
      const { facts } = await client.receipt(txId, { form, ...claimed, ...(isStored && { serviceCertificate }) });
      expect([facts.transactionId, facts.leaf]).toEqual([before.transactionId, before.leaf]);
      const { standing, leaf } = await auditor.confirm(stored[form], claimed);
      expect([standing, leaf]).toEqual(["confirmed", before.leaf]);
    }
  }
}
