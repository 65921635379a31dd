/**
 * Reads the report of SEV-SNP (AMD's publication 56860, ATTESTATION_REPORT). It checks the form,
 * not the signature. Integers are little-endian.
 */
import { concatBytes, hex } from "@sealane/wire";
import { AttestationError } from "../errors.js";
import { cpuidOf, findProduct, PRODUCTS, tcbOf } from "../policy/products.js";
import { bytesOf, type Quote, type SnpClaims } from "../policy/quote.js";

export const REPORT_BYTES = 1184;
export const REPORT_DATA_BYTES = 64;

/** Where the fields begin. The signature covers everything before `r`. */
export const AT = {
  version: 0x000,
  guestSvn: 0x004,
  policy: 0x008,
  privilegeLevel: 0x030,
  algorithm: 0x034,
  platformInfo: 0x040,
  keyInfo: 0x048,
  reportData: 0x050,
  measurement: 0x090,
  hostData: 0x0c0,
  tcb: 0x180,
  processor: 0x188,
  chipId: 0x1a0,
  launchTcb: 0x1f0,
  launchMitigations: 0x1f8,
  mitigations: 0x200,
  r: 0x2a0,
  s: 0x2e8,
} as const;

/** Bits of the guest's policy. AMD requires `reserved` to be set. */
export const POLICY = { smt: 1 << 16, reserved: 1 << 17, migrationAgent: 1 << 18, debugging: 1 << 19 } as const;

/** ALIAS_CHECK_COMPLETE, among the bits of the platform. */
export const ALIAS_CHECKED = 1 << 5;

/** Firmware that writes version 2 has known faults, and does not name its processor. */
const VERSION_MIN = 3;
const ECDSA_P384_SHA384 = 1;
/** A number on P-384. Zeros fill the rest of its field. */
export const SCALAR_BYTES = 48;

/** A report whose signature has not been checked. */
export interface UnverifiedReport {
  readonly claims: SnpClaims;
  readonly allowsDebugging: boolean;
  readonly allowsMigrationAgent: boolean;
  readonly signed: Uint8Array;
  /** `r ‖ s`, both big-endian. */
  readonly signature: Uint8Array;
}

/**
 * Returns what a report of SEV-SNP says, and proves nothing. Use it only for a quote that somebody
 * whom you trust has verified.
 * @throws {AttestationError} for a report that no certificate could make acceptable.
 */
export function unverifiedClaims(quote: Quote): SnpClaims {
  return readReport(bytesOf(quote, "quote")).claims;
}

/**
 * @throws {AttestationError} `malformed`, `old-version`, `debugging`, `wrong-signer`,
 * `unsupported-algorithm`, `unknown-product`, `chip-mismatch`.
 */
export function readReport(given: Uint8Array): UnverifiedReport {
  if (given.length !== REPORT_BYTES) {
    throw new AttestationError("malformed", `The report has ${given.length} bytes instead of ${REPORT_BYTES}.`);
  }
  const bytes = Uint8Array.from(given);
  const view = new DataView(bytes.buffer);
  const u32 = (at: number) => view.getUint32(at, true);
  const field = (at: number, length: number) => bytes.slice(at, at + length);
  const bitsAt = (at: number) =>
    [...Array(64).keys()].filter((bit) => ((view.getBigUint64(at, true) >> BigInt(bit)) & 1n) === 1n);

  const version = u32(AT.version);
  const policy = u32(AT.policy);
  const allowsDebugging = (policy & POLICY.debugging) !== 0;
  if (version < VERSION_MIN) {
    const old = `The report has version ${version}, which comes from unsafe firmware. The host needs newer firmware.`;
    // New firmware would not help a guest that can be debugged, so that is the first thing to say.
    if (allowsDebugging) throw new AttestationError("debugging", `${DEBUGGING} ${old}`);
    throw new AttestationError("old-version", old);
  }
  checkSigner(u32(AT.keyInfo));
  if (u32(AT.algorithm) !== ECDSA_P384_SHA384) {
    throw new AttestationError("unsupported-algorithm", "The report is not signed with ECDSA on P-384 and SHA-384.");
  }
  // Nobody signs these bytes. If they could be anything, they could carry data into a ledger.
  const padding = [bytes.subarray(AT.r + SCALAR_BYTES, AT.s), bytes.subarray(AT.s + SCALAR_BYTES)];
  if (padding.some((part) => part.some((byte) => byte !== 0))) {
    throw new AttestationError("malformed", "The report has other bytes than zeros around its signature.");
  }
  const [family = 0, model = 0, stepping = 0] = field(AT.processor, 3);
  const product = findProduct(family, model);
  if (product === undefined || stepping > 0xf) {
    throw new AttestationError(
      "unknown-product",
      `The report names a processor of family ${family}, model ${model} and stepping ${stepping}. Only Milan, Genoa (with Siena and Bergamo) and Turin are known.`,
    );
  }
  const chipId = field(AT.chipId, PRODUCTS[product].chipIdBytes);
  if (chipId.every((byte) => byte === 0)) {
    throw new AttestationError(
      "chip-mismatch",
      "The host masks the chip id, so the report fits no VCEK. The host must turn MaskChipId off.",
    );
  }
  const launchLevels = PRODUCTS[product].tcb.map(
    ([part, index]) => [part, view.getUint8(AT.launchTcb + index)] as const,
  );
  return {
    claims: {
      format: "AMD_SEV_SNP_v1",
      measurement: hex(field(AT.measurement, 48)),
      hostData: hex(field(AT.hostData, 32)),
      reportData: hex(field(AT.reportData, REPORT_DATA_BYTES)),
      product,
      cpuid: cpuidOf(family, model, stepping),
      tcb: hex(field(AT.tcb, 8).reverse()),
      chipId: hex(chipId),
      version,
      guestPolicy: hex(field(AT.policy, 8).reverse()),
      smtAllowed: (policy & POLICY.smt) !== 0,
      privilegeLevel: u32(AT.privilegeLevel),
      guestSvn: u32(AT.guestSvn),
      launchTcb: tcbOf(product, new Map(launchLevels)),
      isAliasChecked: (u32(AT.platformInfo) & ALIAS_CHECKED) !== 0,
      launchMitigations: bitsAt(AT.launchMitigations),
      mitigations: bitsAt(AT.mitigations),
    },
    allowsDebugging,
    allowsMigrationAgent: (policy & POLICY.migrationAgent) !== 0,
    signed: bytes.subarray(0, AT.r),
    signature: concatBytes(field(AT.r, SCALAR_BYTES).reverse(), field(AT.s, SCALAR_BYTES).reverse()),
  };
}

/** Bit 1 says that the chip's key is masked. Bits 2 to 4 name the signer: 0 VCEK, 1 VLEK. */
function checkSigner(keyInfo: number): void {
  const signer = (keyInfo >> 2) & 0b111;
  const refuse = (why: string): never => {
    throw new AttestationError(
      "wrong-signer",
      `${why} Sealane accepts only reports that the chip's own key (VCEK) signs.`,
    );
  };
  if (signer === 1) refuse("The report is signed with a VLEK, a key of the cloud's provider, as on Amazon EC2.");
  if ((keyInfo & 0b10) !== 0) refuse("The host masks the chip's key (MaskChipKey), so that key signs no report.");
  if (signer !== 0) refuse("The report names no known key as its signer.");
}

export const DEBUGGING = "The guest allows debugging, so its host can read and change its memory.";
