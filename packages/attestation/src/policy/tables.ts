/** Keeps a policy in CCF's tables, with one row for each allowed value. */
import { fromUtf8, utf8 } from "@sealane/wire";
import { shape } from "@sealane/wire/internal";
import { AttestationError } from "../errors.js";
import type { Policy } from "./check.js";
import { levelsOf, PRODUCTS, productOf, tcbOf } from "./products.js";
import type { QuoteFormat } from "./quote.js";
import { processorOfRemedy } from "./remedies.js";
import { VIRTUAL_MEASUREMENT } from "./virtual.js";

const TABLES = {
  AMD_SEV_SNP_v1: {
    measurements: "public:ccf.gov.nodes.snp.measurements",
    hostData: "public:ccf.gov.nodes.snp.host_data",
  },
  Insecure_Virtual: {
    measurements: "public:ccf.gov.nodes.virtual.measurements",
    hostData: "public:ccf.gov.nodes.virtual.host_data",
  },
} as const;
const TCB_TABLE = "public:ccf.gov.nodes.snp.tcb_versions";
const REMEDY_TABLE = "public:sealane.attestation.remedies";

/** The table in which a service says whether it is attested, and with which format of quotes. */
export const MODE_TABLE = "public:sealane.attestation";

/** The names of all tables that `readPolicy` may read. */
export const POLICY_TABLES: readonly string[] = [
  ...Object.values(TABLES).flatMap(({ measurements, hostData }) => [measurements, hostData]),
  TCB_TABLE,
  REMEDY_TABLE,
];

/** One value that a policy allows. For a TCB it is the lowest one. */
export type Allowance =
  | { readonly kind: "measurement"; readonly value: string }
  | { readonly kind: "host-data"; readonly value: string }
  | { readonly kind: "tcb"; readonly cpuid: string; readonly value: string };

/** Lists everything that a policy allows. */
export function allowancesOf(policy: Policy): Allowance[] {
  return [
    ...policy.measurements.map((value): Allowance => ({ kind: "measurement", value })),
    ...policy.hostData.map((value): Allowance => ({ kind: "host-data", value })),
    ...Object.entries(policy.minimumTcbs).map(([cpuid, value]): Allowance => ({ kind: "tcb", cpuid, value })),
  ];
}

/**
 * Returns the row that allows a value. Removing its key withdraws the value.
 * @throws {AttestationError} `bad-policy` or `unknown-product`, if no quote of this format can
 * have the value.
 */
export function tableRow(
  format: QuoteFormat,
  allowance: Allowance,
): { table: string; key: Uint8Array; value: Uint8Array } {
  const isVirtual = format === "Insecure_Virtual";
  const { value } = allowance;
  switch (allowance.kind) {
    case "measurement":
      if (isVirtual && value !== VIRTUAL_MEASUREMENT) {
        throw new AttestationError(
          "bad-policy",
          "All virtual quotes have the same measurement. Their host data tells builds apart.",
        );
      }
      if (!isVirtual) checkHex("A measurement", value, 96);
      return { table: TABLES[format].measurements, key: utf8(value), value: utf8('"AllowedToJoin"') };
    case "host-data":
      checkHex("Host data", value, 64);
      // CCF's virtual table is a set. The other one may hold the text that the digest is made of.
      return { table: TABLES[format].hostData, key: utf8(value), value: isVirtual ? new Uint8Array(8) : utf8('""') };
    case "tcb": {
      if (isVirtual) throw new AttestationError("bad-policy", "Virtual quotes have no firmware levels.");
      const fields = { ...Object.fromEntries(levelsOf(productOf(allowance.cpuid), value)), hexstring: value };
      const json = JSON.stringify(fields, Object.keys(fields).sort());
      return { table: TCB_TABLE, key: utf8(allowance.cpuid), value: utf8(json) };
    }
  }
}

/**
 * Returns the row that demands a remedy.
 * @throws {AttestationError} `bad-policy` or `unknown-product`, if there is no such remedy.
 */
export function remedyRow(format: QuoteFormat, remedy: string): { table: string; key: Uint8Array; value: Uint8Array } {
  if (format === "Insecure_Virtual") throw new AttestationError("bad-policy", "Virtual quotes have no remedies.");
  processorOfRemedy(remedy);
  return { table: REMEDY_TABLE, key: utf8(remedy), value: utf8("true") };
}

/**
 * Reads the policy from its tables. The lists are sorted.
 * @param rowsOf - Returns the keys and values of a table.
 * @throws {AttestationError} `bad-policy` for a row that cannot be read.
 */
export function readPolicy(
  format: QuoteFormat,
  rowsOf: (table: string) => Iterable<readonly [Uint8Array, Uint8Array]>,
): Policy {
  function read<Row>(table: string, decode: (key: string, value: Uint8Array) => Row): Row[] {
    const rows = [...rowsOf(table)];
    try {
      return rows.map(([key, value]) => decode(fromUtf8(key), value)).sort();
    } catch (cause) {
      throw new AttestationError("bad-policy", `The table ${table} has an invalid row.`, { cause });
    }
  }
  // A remedy of a later release must not count as met, so its name is checked too.
  const remedies = read(REMEDY_TABLE, (key) => fromUtf8(remedyRow(format, key).key));
  return {
    format,
    measurements: read(TABLES[format].measurements, (key) => key),
    hostData: read(TABLES[format].hostData, (key) => key),
    minimumTcbs: format === "Insecure_Virtual" ? {} : Object.fromEntries(read(TCB_TABLE, decodeTcb)),
    ...(remedies.length > 0 && { remedies }),
  };
}

const Fields = shape.byName(shape.anyText, shape.json);
const Level = shape.integer(0, 255);

/** The levels count, as in CCF. Its rows need not have `hexstring`. */
function decodeTcb(cpuid: string, value: Uint8Array): [string, string] {
  const product = productOf(cpuid);
  const fields = Fields(JSON.parse(fromUtf8(value)));
  return [cpuid, tcbOf(product, new Map(PRODUCTS[product].tcb.map(([part]) => [part, Level(fields[part])])))];
}

function checkHex(what: string, value: string, digits: number): void {
  if (value.length === digits && /^[0-9a-f]*$/.test(value)) return;
  throw new AttestationError("bad-policy", `${what} must have ${digits} hex digits in lower case.`);
}
