/**
 * Makes the layers and the digest of an event from its columns (docs/spec/audit-log.md §1). The
 * ledger has those digests for ever, so **no byte of these texts may change.**
 */
import { createHash } from "node:crypto";
import { DEPTH } from "@sealane/receipt/audit";

/** The columns of `sealane_audit.events` as text, and the SQL for each. */
export const COLUMNS = {
  id: "e.id",
  salt: "encode(e.salt, 'hex')",
  depth: "e.depth",
  at: "iso(e.at)",
  tx: "e.tx",
  what: "e.what",
  tableId: "e.table_id",
  table: "e.table_name",
  from: "encode(e.from_tag, 'base64')",
  to: "encode(e.to_tag, 'base64')",
  copies: "e.copies",
  rank: "e.rank",
  isErasable: "e.is_erasable",
  who: "e.who",
  login: "e.login",
  role: "e.role",
  person: "e.persons[1]",
  formerPerson: "e.persons[2]",
  kind: "e.kind",
  layout: "e.layout",
  data: "e.data",
  notice: "e.notice",
  // Only an event of release 0.3.0 has these.
  oldDigest: "encode(e.digest, 'base64')",
  oldText: "e.event",
  oldErased: "to_json(e.erased)",
} as const;

type Values = readonly (string | null)[];

/** `id` is null if the database has no event with this number. */
export type Stored = { readonly [Name in keyof typeof COLUMNS]: string | null } & {
  readonly number: number;
  readonly before: Values | null;
  readonly after: Values | null;
};

/** An event as a report has it. One of release 0.3.0 has no layers. */
export interface Sealed {
  readonly digest: string;
  readonly layers: readonly string[];
  /** For each depth from 0 on, the digest of all deeper layers, in hex. */
  readonly seeds: readonly string[];
}

const END = Uint8Array.of(0xff);
const SEED_DIGITS = 64;
const text = JSON.stringify;

/** The database could lie about a digest, so it is computed here. Undefined if it has none. */
export function seal(event: Stored): Sealed | undefined {
  const { id, salt, oldDigest, oldText } = event;
  if (id === null) return undefined;
  if (oldDigest !== null) {
    if (oldText === null) return { digest: oldDigest, layers: [], seeds: [] };
    if (salt?.length !== SEED_DIGITS) return undefined;
    return { digest: createHash("sha256").update(salt, "hex").update(oldText).digest("base64"), layers: [], seeds: [] };
  }
  let layers: readonly string[];
  try {
    layers = layersOf(event);
  } catch {
    return undefined; // Somebody has damaged its layout.
  }
  let seed = Buffer.from((salt ?? "").padEnd(SEED_DIGITS, "0"), "hex");
  const seeds = [seed.toString("hex")];
  for (const layer of layers.toReversed()) {
    seed = createHash("sha256").update(seed).update(layer).update(END).digest();
    seeds.unshift(seed.toString("hex"));
  }
  return { digest: seed.toString("base64"), layers, seeds };
}

/** Whether the event has all that it ever had. */
export function isWhole({ id, depth, oldDigest, oldText }: Stored): boolean {
  return id !== null && (oldDigest === null ? depth === null : oldText !== null);
}

function layersOf(event: Stored): string[] {
  const { id, depth, at, what, tableId, table, from, to, copies, rank, isErasable, notice } = event;
  const source = notice !== null ? "log" : tableId === null ? "application" : "table";
  const clears = source === "table" && what === "truncate" && copies === "0";
  const layers = [
    `{"tableId":${tableId}}`,
    `{"from":${text(from)},"to":${text(to)},"copies":${copies ?? 1},"rank":${rank ?? id},"clears":${clears}}`,
    `{"at":${text(at)},"what":${text(what)},"source":"${source}","table":${text(table)},"erasable":${isErasable === "true"}}`,
  ];
  if (depth === `${DEPTH.head}`) return layers;
  const { layout, person, kind, before, after } = event;
  const row = source === "table" && layout !== null ? rowsIn(layout) : undefined;
  const facts = source === "log" ? [notice, layout].map((json) => json?.slice(1, -1)) : [];
  layers.push(
    objectOf(
      ...facts,
      row && `"key":${row.key(after ?? before)},"after":${row.whole(after)},"slots":${row.slots}`,
      person === null ? undefined : `"person":${text(person)}`,
      kind === null ? undefined : `"kind":${text(kind)}`,
    ),
  );
  if (depth === `${DEPTH.row}`) return layers;
  const { who, login, role, tx, formerPerson, data } = event;
  layers.push(
    objectOf(
      `"who":${text(who ?? login)},"login":${text(login)},"role":${text(role ?? login)},"transaction":${text(tx)}`,
      row && `"before":${row.whole(before)}`,
      formerPerson === null ? undefined : `"formerPerson":${text(formerPerson)}`,
      data === null ? undefined : `"data":${data}`,
    ),
  );
  return layers;
}

/** Turns the arrays of an event into JSON objects. Each value is JSON already. */
export function rowsIn(layout: string) {
  const [slots, names, keySlots]: [number[], string[], number[]] = JSON.parse(layout);
  const objectWith = (chosen: readonly number[], values: Values | null): string => {
    if (values === null) return "null";
    const nameOf = (slot: number, index: number) => names[chosen === slots ? index : slots.indexOf(slot)];
    return `{${chosen.map((slot, index) => `${text(nameOf(slot, index))}:${values[slot - 1] ?? null}`).join(",")}}`;
  };
  return {
    slots: text(slots),
    whole: (values: Values | null) => objectWith(slots, values),
    key: (values: Values | null) => (keySlots.length === 0 ? "null" : objectWith(keySlots, values)),
  };
}

function objectOf(...members: readonly (string | undefined)[]): string {
  return `{${members.filter(Boolean).join(",")}}`;
}
