/** An application with users, for `--app`. Auditors may browse one of its two private maps. */
import { json, map, rawBytes, utf8Text } from "@sealane/kv";
import { apiKey, authenticated, clientCertificate, defineApp, read, role, write } from "@sealane/node/app";

const shipments = map("shipments", { key: utf8Text, value: json((value) => value) });
const seals = map("public:seals", { key: rawBytes, value: rawBytes });
const prices = map("prices", { key: utf8Text, value: utf8Text });

/** A Standard Schema that takes any value, and describes a shipment. */
const described = () => ({ type: "object", properties: { ship: { type: "string" } }, required: ["ship"] });
const Shipment = {
  "~standard": {
    version: 1,
    vendor: "test",
    validate: (value) => ({ value }),
    jsonSchema: { input: described, output: described },
  },
};

export default defineApp({
  name: "shipping",
  authenticate: [apiKey(), clientCertificate()],
  inspect: role("auditor"),
  browse: (_state, { caller, params }) => caller.roles.includes("auditor") && params.map !== "prices",
  endpoints: {
    "PUT /shipments/:id": write({
      allow: authenticated,
      body: Shipment,
      handler(tx, { params, body }) {
        tx.map(shipments).put(params.id, body);
        tx.map(prices).put(params.id, "a private price");
        tx.map(seals).put(Uint8Array.of(0, 255), Uint8Array.of(1, 2, params.id.length));
      },
    }),
    "GET /shipments/:id": read({
      allow: authenticated,
      handler: (state, { params }) => state.map(shipments).get(params.id),
    }),
    "DELETE /shipments/:id": write({
      allow: role("manager"),
      handler: (tx, { params }) => void tx.map(shipments).delete(params.id),
    }),
  },
});
