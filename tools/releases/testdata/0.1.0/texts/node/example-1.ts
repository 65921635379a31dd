import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { map, utf8Text } from "@sealane/kv";
import { defineApp, startNode } from "@sealane/node";
import { z } from "zod";

// An application: transactional maps (private unless named "public:…") and endpoints over them.
const greetings = map("greetings", { key: utf8Text, value: utf8Text });
const app = defineApp({
  name: "greetings",
  reads: {
    "GET /greetings/:to": (reader, { params }) => ({
      body: { text: reader.map(greetings).get(params.to ?? "") ?? null },
    }),
  },
  writes: {
    "PUT /greetings/:to": {
      body: z.strictObject({ text: z.string().max(100) }),
      handler(tx, { params, body }) {
        tx.map(greetings).put(params.to ?? "", body.text);
        return { body: {} };
      },
    },
  },
});

const dataDir = mkdtempSync(join(tmpdir(), "greetings-"));
const node = await startNode({ app, dataDir, service: { type: "new" } });
if (node.state().role !== "primary") throw new Error("the first node of a service leads it");
await node.stop(); // startNode({ app, dataDir, service: { type: "resume" } }) brings the same node back
rmSync(dataDir, { recursive: true });
