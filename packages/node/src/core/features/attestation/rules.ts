/**
 * What the members of an attested service allow its nodes to run, and the ballots that change it
 * (docs/spec/attestation.md). The rules stand in CCF's tables.
 */

import {
  type Allowance,
  AttestationError,
  allowancesOf,
  type Claims,
  checkClaims,
  MODE_TABLE,
  missingRemedies,
  type Policy,
  policyOf,
  type QuoteFormat,
  readPolicy,
  remedyRow,
  tableRow,
} from "@sealane/attestation/policy";
import { type MapHandle, map, type Reader, rawBytes, type Transaction, utf8Text } from "@sealane/kv";
import { equalBytes } from "@sealane/wire";
import type { GovernanceAction, UpgradeState } from "@sealane/wire/api";
import { shape } from "@sealane/wire/internal";
import { conflict, RequestError } from "../../../base/errors.js";
import { jsonTable } from "../../../base/tables.js";
import type { Action, Actions } from "../../feature.js";
import { assertAllKnowLaterRules, hasLaterRules } from "./earlier-releases.js";

type RuleAction = Extract<GovernanceAction, { readonly type: "allow" | "disallow" }>;

const AttestationMode = shape.knownFields({
  format: shape.oneOf("AMD_SEV_SNP_v1", "Insecure_Virtual"),
  /** A node that has stopped takes its place again without a vote. */
  returns: shape.optional(shape.oneOf(true)),
});
type AttestationMode = shape.TypeOf<typeof AttestationMode>;
/** Has the key `mode` if the service is attested (docs/spec/attestation.md). */
const attestationModes = jsonTable(MODE_TABLE, utf8Text, AttestationMode);

const MODE = "mode";
const RETURNS = "returns";
/** To disallow nodes without a remedy is to demand it. So `allow` always lets more nodes in. */
const WITHOUT = "without=";
const MEASUREMENT = /^measurement=([0-9a-f]{96})$/;
const HOST_DATA = /^host-data=([0-9a-f]{64})$/;
const FIRMWARE = /^firmware=([0-9a-f]{8})(?::([0-9a-f]{16}))?$/;
/** A rule that is withdrawn names no level. Any level gives the same row. */
const NO_LEVEL = "0".repeat(16);
/** Each joiner is compared with all rows. */
const ROWS_MAX = 256;

/** The row that a ballot is about, and whether the ballot wants it in its table. */
type RowChange = ReturnType<typeof tableRow> & {
  readonly adds: boolean;
  /** What the row means, if it may be new to an earlier release. */
  readonly rules: Partial<Policy>;
};

/** @param releases - Returns what the nodes that take part have told this primary. */
export function ruleActions(releases: () => UpgradeState["nodes"]): Actions {
  const change: Action<RuleAction> = {
    isInEffect: isRuleInEffect,
    prepare: (tx, action) => prepareRule(tx, action, releases),
  };
  return { allow: change, disallow: change };
}

/** @returns undefined unless the service is attested. */
export function modeIn(reader: Reader): AttestationMode | undefined {
  return reader.map(attestationModes).get(MODE);
}

export function policyIn(reader: Reader, format: QuoteFormat): Policy {
  return readPolicy(format, (table) => reader.map(rowsOf(table)).entries());
}

/**
 * Makes a new service an attested one, which allows what its first node runs. It demands no remedy:
 * they differ between hosts, and would keep out nodes of 0.3.0 before any member has chosen that.
 */
export function writeFirstRules(tx: Transaction, claims: Claims): void {
  tx.map(attestationModes).put(MODE, { format: claims.format });
  allowAll(tx, claims);
}

/** Members have given their shares to the node that recovers, so they accept what it runs. */
export function allowRecoverer(tx: Transaction, id: string, claims: Claims): void {
  const policy = policyIn(tx, claims.format);
  const own = policyOf(claims);
  const fitsFirmware = refusalOf(claims, { ...own, minimumTcbs: policy.minimumTcbs }, id) === undefined;
  allowAll(tx, claims, fitsFirmware);
  if (claims.format === "Insecure_Virtual") return;
  const { remedies = [], minimumTcbs } = policyIn(tx, claims.format);
  for (const remedy of missingRemedies(claims, remedies, minimumTcbs[claims.cpuid])) {
    const { table, key } = remedyRow(claims.format, remedy);
    tx.map(rowsOf(table)).delete(key);
  }
}

/** @returns why a policy does not allow a node; undefined if it does. */
export function refusalOf(claims: Claims, policy: Policy, id: string): AttestationError | undefined {
  try {
    checkClaims(claims, policy, id);
    return undefined;
  } catch (error) {
    if (error instanceof AttestationError) return error;
    throw error;
  }
}

/** @throws RequestError `conflict` if the service is not attested, `malformed`. */
function isRuleInEffect(tx: Transaction, action: RuleAction): boolean {
  const mode = requireMode(tx);
  if (action.rule === RETURNS) return (mode.returns === true) === (action.type === "allow");
  const { table, key, value, adds } = changeIn(action, mode);
  const known = tx.map(rowsOf(table)).get(key);
  return adds ? known !== undefined && equalBytes(known, value) : known === undefined;
}

/**
 * A change of the rules does not affect the nodes that take part already.
 * @throws RequestError `conflict`, `malformed`.
 */
function prepareRule(tx: Transaction, action: RuleAction, releases: () => UpgradeState["nodes"]): () => void {
  const mode = requireMode(tx);
  const { format } = mode;
  const isAllowed = action.type === "allow";
  if (action.rule === RETURNS) {
    if (format === "Insecure_Virtual") {
      throw conflict("Anybody can make a virtual quote, so a node of this service cannot return without a vote.");
    }
    return () => tx.map(attestationModes).put(MODE, isAllowed ? { format, returns: true } : { format });
  }
  const { table, key, value, adds, rules } = changeIn(action, mode);
  if (adds && hasLaterRules(rules)) assertAllKnowLaterRules(releases());
  const rows = tx.map(rowsOf(table));
  if (adds && !rows.has(key) && rows.size >= ROWS_MAX) {
    throw conflict(`This service has ${ROWS_MAX} such rules, which is the maximum. Withdraw one first.`);
  }
  if (!isAllowed && !adds && rows.size === 1) {
    throw conflict("This is the last value of its kind, so no node could join without it. Allow another one first.");
  }
  return () => void (adds ? rows.put(key, value) : rows.delete(key));
}

function allowAll(tx: Transaction, claims: Claims, keepsFirmware = false): void {
  for (const allowance of allowancesOf(policyOf(claims))) {
    if (keepsFirmware && allowance.kind === "tcb") continue;
    const { table, key, value } = tableRow(claims.format, allowance);
    tx.map(rowsOf(table)).put(key, value);
  }
}

function changeIn(action: RuleAction, mode: AttestationMode): RowChange {
  try {
    if (action.rule.startsWith(WITHOUT)) {
      const remedy = action.rule.slice(WITHOUT.length);
      return { ...remedyRow(mode.format, remedy), adds: action.type === "disallow", rules: { remedies: [remedy] } };
    }
    const allowance = allowanceIn(action, mode);
    const rules = allowance.kind === "tcb" ? { minimumTcbs: { [allowance.cpuid]: allowance.value } } : {};
    return { ...tableRow(mode.format, allowance), adds: action.type === "allow", rules };
  } catch (error) {
    throw error instanceof AttestationError ? new RequestError("malformed", error.message) : error;
  }
}

function allowanceIn({ type, rule }: RuleAction, { format }: AttestationMode): Allowance {
  const [, hostData] = HOST_DATA.exec(rule) ?? [];
  if (hostData !== undefined) return { kind: "host-data", value: hostData };
  if (format === "Insecure_Virtual") throw conflict("A virtual quote has only host data. Name that instead.");
  const [, measurement] = MEASUREMENT.exec(rule) ?? [];
  if (measurement !== undefined) return { kind: "measurement", value: measurement };
  const [, cpuid, level] = FIRMWARE.exec(rule) ?? [];
  if (cpuid === undefined || (level === undefined) === (type === "allow")) {
    const firmware = type === "allow" ? "firmware=CPUID:TCB" : "firmware=CPUID";
    const rules = `measurement=HEX, host-data=HEX, ${firmware}, ${WITHOUT}REMEDY or ${RETURNS}`;
    throw new RequestError("malformed", `This is not a rule. Expected ${rules}, in lower case.`);
  }
  return { kind: "tcb", cpuid, value: level ?? NO_LEVEL };
}

function requireMode(reader: Reader): AttestationMode {
  const mode = modeIn(reader);
  if (mode === undefined) throw conflict("This service is not attested. Only a new service can be.");
  return mode;
}

function rowsOf(table: string): MapHandle<Uint8Array, Uint8Array> {
  return map(table, { key: rawBytes, value: rawBytes });
}
