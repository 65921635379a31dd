/** An application that puts a secret into every kind of failure. `FAULT` chooses those of its start. */

import { open } from "node:inspector";
import { map, utf8Text } from "@sealane/kv";
import { defineApp, everyone, migration, read } from "@sealane/node";

const { FAULT } = process.env;
const fail = () => BigInt("pin-4711-secret");
const later = (work) => read({ allow: everyone, handler: () => Boolean(setTimeout(work)) });
const pins = map("pins", { key: utf8Text, value: utf8Text, indexes: { pin: { key: utf8Text, of: fail } } });
if (FAULT === "inspector") open(0, "127.0.0.1");
if (FAULT === "report") process.report.reportOnSignal = true;

export default defineApp({
  name: "leaking",
  authenticate: [{ identify: () => ({ id: "ada", roles: [] }) }],
  migrations: FAULT === "migration" ? [migration("count", fail)] : [],
  scheduled: {
    interest: { everyMs: 1_000, run: fail },
    index: { everyMs: 1_000, run: (tx) => tx.map(pins).put("pin-4711-secret", "pin-4711-secret") },
  },
  indexedMaps: [pins],
  endpoints: {
    "GET /handler/:key": read({ allow: everyone, handler: fail }),
    "GET /rule/:key": read({ allow: fail, handler: () => 1 }),
    "GET /warning/:key": later(() => process.emitWarning("pin-4711-secret")),
    "GET /uncaught/:key": later(fail),
    "GET /rejection/:key": later(() => Promise.reject("pin-4711-secret")),
  },
});
