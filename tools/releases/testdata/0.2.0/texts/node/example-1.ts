import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { map, utf8Text } from "@sealane/kv";
import { defineApp, everyone, read, startNode, write } from "@sealane/node";

const greetings = map("greetings", { key: utf8Text, value: utf8Text });
const app = defineApp({
  name: "greetings",
  endpoints: {
    "GET /greetings/:name": read({
      allow: everyone,
      handler: (state, { params }) => state.map(greetings).get(params.name),
    }),
    "PUT /greetings/:name": write({
      allow: everyone,
      handler: (tx, { params }) => tx.map(greetings).put(params.name, "Good morning"),
    }),
  },
});

const dataDir = mkdtempSync(join(tmpdir(), "greetings-"));
const node = await startNode({ app, dataDir, service: { type: "new" } });
if (node.state().role !== "primary") throw new Error("the first node of a service leads it");
await node.stop();
