/**
 * A register of ships and their owners. A ship changes hands only when its owner offers it and the
 * other party accepts. Everybody can read the register, with its whole past.
 */
import { createHash } from "node:crypto";
import { json, map, type Transaction, utf8Text } from "@sealane/kv";
import {
  apiKey,
  clientCertificate,
  defineApp,
  detailed,
  everyone,
  history,
  RequestError,
  type Rule,
  read,
  role,
  write,
} from "@sealane/node";
import { z } from "zod";
import { deedBytes } from "./deed.js";

const Party = z.string().min(1).max(64);
const Ship = z.strictObject({
  name: z.string().min(1).max(100),
  owner: Party,
  /** Who may take the ship over. */
  offeredTo: Party.optional(),
});
type Ship = z.infer<typeof Ship>;

/** The name begins with `public:`, so everybody can also read the entries in the ledger. */
const ships = map("public:ships", {
  key: utf8Text,
  value: json((value) => Ship.parse(value)),
  indexes: { owner: { key: utf8Text, of: ({ owner }) => owner } },
});
const PAGE = 100;

const owner: Rule<{ id: string }> = (state, { caller, params }) => state.map(ships).get(params.id)?.owner === caller.id;
const offered: Rule<{ id: string }> = (state, { caller, params }) =>
  state.map(ships).get(params.id)?.offeredTo === caller.id;

export const registerApp = defineApp({
  name: "register",
  authenticate: [clientCertificate(), apiKey()],
  inspect: everyone,
  indexedMaps: [ships],
  endpoints: {
    "GET /ships/:id": read({
      allow: everyone,
      reply: Ship,
      handler: (state, { params }) => state.map(ships).get(params.id),
    }),
    /** Each change names the party that made it. */
    "GET /ships/:id/history": history({ allow: everyone, map: ships, key: ({ params }) => params.id }),
    "GET /parties/:party/ships": read({
      allow: everyone,
      handler(state, { params: { party }, query: { after = "" } }) {
        const page = state.map(ships).entriesBy("owner", { prefix: [party], gt: [party, after], limit: PAGE });
        return { ships: Array.from(page, ([[, id], { name }]) => ({ id, name })) };
      },
    }),
    "POST /ships/:id": write({
      allow: role("registrar"),
      body: z.strictObject({ name: Ship.shape.name, owner: Party }),
      handler(tx, { params: { id }, body }) {
        if (tx.map(ships).has(id)) throw new RequestError("conflict", `The ship ${id} is in the register already.`);
        return putWithDeed(tx, id, body);
      },
    }),
    /** Offers the ship to another party, or to nobody. */
    "PUT /ships/:id/offer": write({
      allow: owner,
      body: z.strictObject({ to: Party.nullable() }),
      handler(tx, { params: { id }, body: { to } }) {
        const { offeredTo: _, ...ship } = shipIn(tx, id);
        tx.map(ships).put(id, to === null ? ship : { ...ship, offeredTo: to });
      },
    }),
    "POST /ships/:id/acceptance": write({
      allow: offered,
      handler: (tx, { params: { id }, caller }) => putWithDeed(tx, id, { name: shipIn(tx, id).name, owner: caller.id }),
    }),
  },
});

/** For `sealane start --app`. */
export default registerApp;

/** Whoever has the deed can prove it with the receipt of this transaction. */
function putWithDeed(tx: Transaction, id: string, ship: Ship) {
  tx.map(ships).put(id, ship);
  const deed = { ship: id, ...ship };
  return detailed({ deed }, { claimsDigest: createHash("sha256").update(deedBytes(deed)).digest() });
}

function shipIn(tx: Transaction, id: string): Ship {
  const ship = tx.map(ships).get(id);
  if (ship === undefined) throw new RequestError("not-found", `There is no ship ${id}.`);
  return ship;
}
