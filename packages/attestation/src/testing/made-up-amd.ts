/** A made-up maker of processors. Tests need one, because no real report binds a key of theirs. */
import { pemEncode } from "@sealane/crypto";
import { base64, fromHex, hex, parseNodeId, utf8 } from "@sealane/wire";
import { levelsOf, PRODUCTS, type Product } from "../policy/products.js";
import type { Quote, QuoteVerifier } from "../policy/quote.js";
import { tableRow } from "../policy/tables.js";
import { rootIdOf, VCEK_EXTENSIONS } from "../snp/endorsements.js";
import { ALIAS_CHECKED, AT, POLICY, REPORT_BYTES, SCALAR_BYTES } from "../snp/report.js";
import type { TsmFiles } from "../snp/request.js";
import { verifyQuoteWith } from "../snp/verify.js";
import { certify, type Party } from "./certificates.js";
import { authorityKey, chipKey, derive } from "./keys.js";
import { tsmFiles } from "./tsm-files.js";

const DEFAULT_TCBS: Readonly<Record<Product, string>> = {
  Milan: "db18000000000004",
  Genoa: "541700000000000a",
  Turin: "5100000004010101",
};
const DEFAULT_MODELS: Readonly<Record<Product, number>> = { Milan: 0x01, Genoa: 0x11, Turin: 0x02 };
/** The extension basicConstraints, which says that its holder is an authority. */
const AUTHORITY = { "2.5.29.19": "30030101ff" };

export interface MadeUpAmd {
  /** It checks like `verifyQuote`, but trusts only the made-up root. */
  readonly verifyQuote: QuoteVerifier;
  /** @throws {AttestationError} `bad-policy` for a value that no report can have. */
  machine(options?: MachineOptions): MadeUpMachine;
}

export interface MachineOptions {
  /** 48 bytes in hex. By default each is `aa`. */
  readonly measurement?: string | undefined;
  /** 32 bytes in hex. By default each is `bb`. */
  readonly hostData?: string | undefined;
  /** By default Genoa, whose CPUID is 00a10f11. */
  readonly product?: Product | undefined;
  /** Another model of the product, such as 0xa0 for Siena. */
  readonly model?: number | undefined;
  /** By default 541700000000000a on Genoa. */
  readonly tcb?: string | undefined;
  /** The TCB at the launch. By default it is `tcb`. */
  readonly launchTcb?: string | undefined;
  /** By default the firmware has made the alias check. */
  readonly isAliasChecked?: boolean | undefined;
  /** The bits of both mitigation vectors. By default none is set. */
  readonly mitigations?: readonly number[] | undefined;
  /** 64 bytes in hex, or 8 on Turin. By default all machines of a product share one chip. */
  readonly chipId?: string | undefined;
  readonly debugging?: boolean | undefined;
  readonly migrationAgent?: boolean | undefined;
  /** The highest privilege that the guest may ask with. By default 0. */
  readonly privilegeLevel?: number | undefined;
  /** Whether the host supplies the certificates in `auxblob`. By default it does. */
  readonly hostHasCertificates?: boolean | undefined;
  /** By default "sev_guest". */
  readonly provider?: string | undefined;
  /** Changes the bytes of each report before the chip signs it. */
  readonly edit?: ((report: Uint8Array) => void) | undefined;
}

export interface MadeUpMachine {
  /** A stand-in for the kernel, to give to `requestQuote`. */
  readonly files: TsmFiles;
  /** The PEM of VCEK, ASK and ARK. */
  readonly endorsements: string;
  /** Returns the quote that `requestQuote` would get. */
  quote(nodeId: string): Quote;
  /** Lists the directories in `files` that nobody has removed. */
  entries(): string[];
}

let madeUp: MadeUpAmd | undefined;

/**
 * Returns the made-up root, which is the same in every process.
 * @example
 * const amd = madeUpAmd();
 * const claims = amd.verifyQuote(amd.machine().quote(nodeId), Date.now());
 */
export function madeUpAmd(): MadeUpAmd {
  if (madeUp !== undefined) return madeUp;
  const ark = { name: "Made-up ARK", key: authorityKey("ARK") };
  const ask = { name: "Made-up ASK", key: authorityKey("ASK") };
  const chain = [certify(ark, ask, AUTHORITY), certify(ark, ark, AUTHORITY)];
  const root = rootIdOf(ark.key.publicKey);
  madeUp = {
    verifyQuote: (quote, atMs) => verifyQuoteWith({ Milan: root, Genoa: root, Turin: root }, quote, atMs),
    machine: (options = {}) => machine(ask, chain, options),
  };
  return madeUp;
}

function machine(ask: Party, chain: readonly Uint8Array[], options: MachineOptions): MadeUpMachine {
  const format = "AMD_SEV_SNP_v1";
  const { product = "Genoa", tcb = DEFAULT_TCBS[product], privilegeLevel = 0 } = options;
  const { measurement = "aa".repeat(48), hostData = "bb".repeat(32) } = options;
  tableRow(format, { kind: "measurement", value: measurement });
  tableRow(format, { kind: "host-data", value: hostData });
  const { model = DEFAULT_MODELS[product], launchTcb = tcb, isAliasChecked = true, mitigations = [] } = options;
  const vector = mitigations.reduce((bits, bit) => bits | (1n << BigInt(bit)), 0n);
  const { family, chipIdBytes } = PRODUCTS[product];
  const chipId = options.chipId === undefined ? derive(product, chipIdBytes) : fromHex(options.chipId);
  if (chipId.length !== chipIdBytes) throw new RangeError(`a chip id of ${product} has ${chipIdBytes} bytes`);
  const key = chipKey(`${hex(chipId)} ${tcb}`);
  const levels = [...levelsOf(product, tcb)].map(([part, level]) => [
    VCEK_EXTENSIONS[part],
    hex(Uint8Array.from(level < 0x80 ? [2, 1, level] : [2, 2, 0, level])),
  ]);
  const extensions = { ...Object.fromEntries(levels), [VCEK_EXTENSIONS.chipId]: hex(chipId) };
  const certificates = [certify(ask, { name: "Made-up VCEK", key }, extensions), ...chain];
  const endorsements = certificates.map((der) => pemEncode("CERTIFICATE", der)).join("");

  function report(reportData: Uint8Array, level: number): Uint8Array {
    const bytes = new Uint8Array(REPORT_BYTES);
    const view = new DataView(bytes.buffer);
    const risks = (options.debugging ? POLICY.debugging : 0) | (options.migrationAgent ? POLICY.migrationAgent : 0);
    view.setUint32(AT.version, 3, true);
    view.setUint32(AT.policy, POLICY.smt | POLICY.reserved | risks, true);
    view.setUint32(AT.privilegeLevel, level, true);
    view.setUint32(AT.algorithm, 1, true);
    bytes.set(reportData, AT.reportData);
    bytes.set(fromHex(measurement), AT.measurement);
    bytes.set(fromHex(hostData), AT.hostData);
    bytes.set(fromHex(tcb).reverse(), AT.tcb);
    bytes.set([family, model, 1], AT.processor);
    bytes.set(chipId, AT.chipId);
    bytes.set(fromHex(launchTcb).reverse(), AT.launchTcb);
    view.setUint32(AT.platformInfo, isAliasChecked ? ALIAS_CHECKED : 0, true);
    view.setBigUint64(AT.launchMitigations, vector, true);
    view.setBigUint64(AT.mitigations, vector, true);
    options.edit?.(bytes);
    const signature = key.sign(bytes.subarray(0, AT.r));
    bytes.set(signature.slice(0, SCALAR_BYTES).reverse(), AT.r);
    bytes.set(signature.slice(SCALAR_BYTES).reverse(), AT.s);
    return bytes;
  }

  return {
    ...tsmFiles({
      provider: options.provider ?? "sev_guest",
      privilegeFloor: privilegeLevel,
      certificates: options.hostHasCertificates === false ? [] : certificates,
      report,
    }),
    endorsements,
    quote: (nodeId) => ({
      format,
      quote: base64(report(fromHex(parseNodeId(nodeId)), privilegeLevel)),
      endorsements: base64(utf8(endorsements)),
    }),
  };
}
