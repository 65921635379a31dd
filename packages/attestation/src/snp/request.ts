/**
 * Gets a report from the processor through configfs-tsm, which Linux has since 6.7
 * (Documentation/ABI/testing/configfs-tsm). It never asks AMD for certificates.
 */
import { randomUUID } from "node:crypto";
import { decodeAscii } from "@sealane/crypto/input";
import { base64, errorCode, fromHex, hex, parseNodeId, safeText, utf8 } from "@sealane/wire";
import { ANY, checkOptions } from "@sealane/wire/internal";
import { AttestationError } from "../errors.js";
import { levelsOf, type TcbPart } from "../policy/products.js";
import type { Quote, SnpClaims } from "../policy/quote.js";
import { readEndorsements } from "./endorsements.js";
import { REPORT_DATA_BYTES, readReport } from "./report.js";

export const TSM_DIRECTORY = "/sys/kernel/config/tsm/report";

/** The GUIDs of VCEK, ASK and ARK in the table of `auxblob`. */
export const CERTIFICATE_GUIDS = [
  "63da758de6644564adc5f4b93be8accd",
  "4ab7b379bbac4fe4a02f05aef327c782",
  "c0b406a4a803495297433fb6014cd0ae",
] as const;
/** guid: 16 bytes | offset: u32 LE | length: u32 LE */
export const ROW_BYTES = 24;

/** How AMD's server names the levels. */
const LEVEL_PARAMETERS: Readonly<Record<TcbPart, string>> = {
  fmc: "fmcSPL",
  boot_loader: "blSPL",
  tee: "teeSPL",
  snp: "snpSPL",
  microcode: "ucodeSPL",
};

/** The part of `node:fs/promises` that a request needs. */
export interface TsmFiles {
  mkdir(path: string): Promise<unknown>;
  readFile(path: string): Promise<Uint8Array>;
  writeFile(path: string, data: Uint8Array): Promise<void>;
  rmdir(path: string): Promise<void>;
}

export interface RequestOptions {
  /** The PEM of VCEK, ASK and ARK, in any order. It takes the place of what the host supplies. */
  readonly endorsements?: string | undefined;
  /** By default `/sys/kernel/config/tsm/report`. */
  readonly directory?: string | undefined;
}

/**
 * Asks the processor for a quote that binds a node's key. It does not verify the quote.
 * @param nodeId - SHA-256 of the key's SubjectPublicKeyInfo, in hex.
 * @throws {AttestationError} `no-device`, `device-failed`, `concurrent-request`,
 * `no-endorsements`, `bad-endorsements`, or what is wrong with the form of the report.
 * @example
 * const quote = await requestQuote(await import("node:fs/promises"), nodeId);
 */
export async function requestQuote(files: TsmFiles, nodeId: string, options: RequestOptions = {}): Promise<Quote> {
  checkOptions("requestQuote", options, { endorsements: ANY, directory: ANY });
  const reportData = fromHex(parseNodeId(nodeId).padEnd(2 * REPORT_DATA_BYTES, "0"));
  const { report, table } = await inNewEntry(files, options.directory ?? TSM_DIRECTORY, (entry) =>
    exchange(files, entry, reportData),
  );
  const { claims } = readReport(report);
  if (claims.reportData !== hex(reportData)) {
    throw new AttestationError("device-failed", "The kernel returned a report for other data than it was given.");
  }
  const certificates = options.endorsements === undefined ? certificatesOf(table, claims) : [options.endorsements];
  return { format: claims.format, quote: base64(report), endorsements: base64(utf8(readEndorsements(certificates))) };
}

/** The kernel keeps an entry until someone removes it, so this also does that after a failure. */
async function inNewEntry<Result>(
  files: TsmFiles,
  directory: string,
  use: (entry: string) => Promise<Result>,
): Promise<Result> {
  const entry = `${directory}/sealane-${randomUUID()}`;
  await files.mkdir(entry).catch((cause: unknown) => {
    const code = errorCode(cause) ?? "unknown error";
    const advice =
      code === "EACCES" || code === "EPERM"
        ? "Only root may ask for a report."
        : "It needs a guest of AMD SEV-SNP with Linux 6.7 or newer, the module sev-guest, and configfs mounted for writing.";
    throw new AttestationError("no-device", `This machine gives no report at ${directory} (${code}). ${advice}`, {
      cause,
    });
  });
  try {
    const result = await use(entry).catch(async (error: unknown) => {
      // The first failure says more than a second one.
      await Promise.allSettled([files.rmdir(entry)]);
      throw error;
    });
    await files.rmdir(entry);
    return result;
  } catch (cause) {
    if (cause instanceof AttestationError) throw cause;
    const code = errorCode(cause) ?? "unknown error";
    const message = `The request for a report at ${directory} failed (${code}). The kernel's log may say why.`;
    throw new AttestationError("device-failed", message, { cause });
  }
}

async function exchange(
  files: TsmFiles,
  entry: string,
  reportData: Uint8Array,
): Promise<{ report: Uint8Array; table: Uint8Array }> {
  const read = (name: string) => files.readFile(`${entry}/${name}`);
  // The kernel hides the files that a provider does not support.
  const readIfThere = (name: string) =>
    read(name).catch((error: unknown) => (errorCode(error) === "ENOENT" ? new Uint8Array() : Promise.reject(error)));

  const provider = decodeAscii(await readIfThere("provider"));
  if (provider !== "sev_guest") {
    const found = provider === "" ? "no provider" : `the provider "${safeText(provider)}"`;
    throw new AttestationError("no-device", `This machine has ${found} of reports. AMD SEV-SNP needs "sev_guest".`);
  }
  // A guest under a more privileged monitor may not ask at level 0, which is the default.
  const floor = await readIfThere("privlevel_floor");
  const writes = Object.entries({ ...(Number(decodeAscii(floor)) > 0 && { privlevel: floor }), inblob: reportData });

  const before = Number(decodeAscii(await read("generation")));
  for (const [name, data] of writes) await files.writeFile(`${entry}/${name}`, data);
  const report = await read("outblob");
  const table = await readIfThere("auxblob");
  if (Number(decodeAscii(await read("generation"))) !== before + writes.length) {
    throw new AttestationError(
      "concurrent-request",
      "Another program changed the request for a report. Stop it, and try again.",
    );
  }
  return { report, table };
}

/** Finds VCEK, ASK and ARK in `auxblob`. The host writes that table, so it may hold anything. */
function certificatesOf(table: Uint8Array, claims: SnpClaims): Uint8Array[] {
  const view = new DataView(table.buffer, table.byteOffset, table.length);
  const found = new Map<string, Uint8Array>();
  for (let at = 0; table.subarray(at, at + ROW_BYTES).some((byte) => byte !== 0); at += ROW_BYTES) {
    const isWhole = at + ROW_BYTES <= table.length;
    const start = isWhole ? view.getUint32(at + 16, true) : 0;
    const end = isWhole ? start + view.getUint32(at + 20, true) : Number.POSITIVE_INFINITY;
    if (end > table.length) {
      throw new AttestationError(
        "bad-endorsements",
        `The host's table of certificates is damaged. ${whereToGet(claims)}`,
      );
    }
    found.set(hex(table.subarray(at, at + 16)), table.subarray(start, end));
  }
  return CERTIFICATE_GUIDS.map((guid) => {
    const certificate = found.get(guid);
    if (certificate !== undefined) return certificate;
    throw new AttestationError(
      "no-endorsements",
      `The host does not supply AMD's three certificates. ${whereToGet(claims)}`,
    );
  });
}

function whereToGet({ product, chipId, tcb }: SnpClaims): string {
  const base = `https://kdsintf.amd.com/vcek/v1/${product}`;
  const query = [...levelsOf(product, tcb)].map(([part, level]) => `${LEVEL_PARAMETERS[part]}=${level}`).join("&");
  return `Download ${base}/${chipId}?${query} and ${base}/cert_chain once, and give both as the endorsements.`;
}
