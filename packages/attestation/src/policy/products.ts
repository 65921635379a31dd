/** The known processors, and their firmware levels (the TCB, or trusted computing base). */
import { fromHex, hex, safeText } from "@sealane/wire";
import { AttestationError } from "../errors.js";

/** A product is named after its root at AMD. Genoa includes Siena and Bergamo. */
export type Product = "Milan" | "Genoa" | "Turin";

/** The parts of the firmware, by CCF's names. Each has a level from 0 to 255. */
export type TcbPart = "fmc" | "boot_loader" | "tee" | "snp" | "microcode";

interface ProductFacts {
  readonly family: number;
  /** The first and the last model of each range, as in `identify_cpu` of virtee/sev. */
  readonly models: readonly (readonly [number, number])[];
  /** The place of each level among the 8 bytes of a TCB in a report. Other bytes are reserved. */
  readonly tcb: readonly (readonly [TcbPart, number])[];
  readonly chipIdBytes: number;
}

const BEFORE_TURIN: ProductFacts["tcb"] = [
  ["boot_loader", 0],
  ["tee", 1],
  ["snp", 6],
  ["microcode", 7],
];

export const PRODUCTS: Readonly<Record<Product, ProductFacts>> = {
  Milan: { family: 0x19, models: [[0x00, 0x0f]], tcb: BEFORE_TURIN, chipIdBytes: 64 },
  Genoa: {
    family: 0x19,
    models: [
      [0x10, 0x1f],
      [0xa0, 0xaf],
    ],
    tcb: BEFORE_TURIN,
    chipIdBytes: 64,
  },
  Turin: {
    family: 0x1a,
    models: [[0x00, 0x11]],
    tcb: [
      ["fmc", 0],
      ["boot_loader", 1],
      ["tee", 2],
      ["snp", 3],
      ["microcode", 7],
    ],
    chipIdBytes: 8,
  },
};
const PRODUCT_NAMES: readonly Product[] = ["Milan", "Genoa", "Turin"];

const PART_NAMES: Readonly<Record<TcbPart, string>> = {
  fmc: "FMC",
  boot_loader: "boot loader",
  tee: "TEE",
  snp: "SNP",
  microcode: "microcode",
};

/** Says what is publicly known to break the reports of a product, if anything. */
export function knownWeakness(product: Product): string | undefined {
  if (product !== "Milan") return undefined;
  return "Researchers have published a way to forge reports of Milan processors, whatever their firmware (arXiv 2605.12990).";
}

/** Writes a processor as the instruction CPUID returns it in EAX, in 8 hex digits. */
export function cpuidOf(family: number, model: number, stepping: number): string {
  const eax = ((family - 0xf) << 20) | ((model >> 4) << 16) | 0xf00 | ((model & 0xf) << 4) | stepping;
  return eax.toString(16).padStart(8, "0");
}

/** Returns `undefined` for an unknown processor. */
export function findProduct(family: number, model: number): Product | undefined {
  const hasModel = ({ models }: ProductFacts) => models.some(([first, last]) => first <= model && model <= last);
  return PRODUCT_NAMES.find((name) => PRODUCTS[name].family === family && hasModel(PRODUCTS[name]));
}

/**
 * Names the product of a CPUID, such as "Genoa" for "00a10f11".
 * @throws {AttestationError} `unknown-product`.
 */
export function productOf(cpuid: string): Product {
  // The digits are: the family above 15, the model's high digit, "0f", its low digit, the stepping.
  const [, family = "", high = "", low = ""] = /^00([0-9a-f])([0-9a-f])0f([0-9a-f])[0-9a-f]$/.exec(cpuid) ?? [];
  const product = findProduct(0xf + Number.parseInt(family, 16), Number.parseInt(high + low, 16));
  if (product !== undefined) return product;
  throw new AttestationError(
    "unknown-product",
    `"${safeText(cpuid.slice(0, 16))}" is not the CPUID of a known processor. With stepping 1, Milan has 00a00f11, Genoa 00a10f11 and Turin 00b00f21.`,
  );
}

/**
 * Takes a TCB apart.
 * @param tcb - 16 hex digits as CCF writes them: the bytes of the report in reverse order.
 * @throws {AttestationError} `bad-policy` for other text, or if a reserved byte is set.
 */
export function levelsOf(product: Product, tcb: string): ReadonlyMap<TcbPart, number> {
  if (!/^[0-9a-f]{16}$/.test(tcb)) {
    throw new AttestationError("bad-policy", "A TCB must have 16 hex digits in lower case, such as 541700000000000a.");
  }
  const bytes = fromHex(tcb).reverse();
  const levels = new Map(PRODUCTS[product].tcb.map(([part, index]) => [part, bytes[index] ?? 0]));
  if (tcbOf(product, levels) === tcb) return levels;
  throw new AttestationError(
    "bad-policy",
    `The TCB ${tcb} sets bytes that ${product} does not use. Check the processor, and that the microcode comes first.`,
  );
}

/** Puts a TCB together. It is the inverse of `levelsOf`. */
export function tcbOf(product: Product, levels: ReadonlyMap<TcbPart, number>): string {
  const bytes = new Uint8Array(8);
  for (const [part, index] of PRODUCTS[product].tcb) bytes[index] = levels.get(part) ?? 0;
  return hex(bytes.reverse());
}

/**
 * Compares TCBs part by part. As one number, new microcode would make up for an old boot loader.
 * @throws {AttestationError} as `describeTcb`.
 */
export function isAtLeast(cpuid: string, tcb: string, minimum: string): boolean {
  const product = productOf(cpuid);
  const levels = levelsOf(product, tcb);
  return [...levelsOf(product, minimum)].every(([part, lowest]) => (levels.get(part) ?? 0) >= lowest);
}

/**
 * Writes a TCB for people.
 * @throws {AttestationError} `unknown-product`, or `bad-policy` if the product has no such TCB.
 * @example
 * describeTcb("00a10f11", "541700000000000a"); // "boot loader 10, TEE 0, SNP 23, microcode 84"
 */
export function describeTcb(cpuid: string, tcb: string): string {
  return [...levelsOf(productOf(cpuid), tcb)].map(([part, level]) => `${PART_NAMES[part]} ${level}`).join(", ");
}
