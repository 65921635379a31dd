/** Serves the application's reads and writes, and does for it what no client asks for. */
import { openApiOf } from "../../../app/openapi.js";
import type { Feature } from "../../feature.js";
import type { NodeParts } from "../../requests/node-parts.js";
import { gatheredWrites } from "./gathered.js";
import { indexWatch } from "./index-watch.js";
import type { Issuers } from "./issuer-keys.js";
import { schedule } from "./schedule.js";

export function application(parts: NodeParts, issuers: Issuers): Feature {
  const { app } = parts.config;
  let description: object | undefined;
  return {
    endpoints: app.routes.filter((route) => route.type !== "history"),
    duties: [issuers, schedule(parts)],
    routes: {
      "POST /tx": { type: "write", parameters: ["follows"], run: gatheredWrites(parts) },
      "GET /openapi.json": {
        type: "local",
        run() {
          description ??= parts.execution.orExplain("GET /openapi.json", () => openApiOf(app));
          return description;
        },
      },
      "PUT /node/issuer": { type: "local", run: ({ body }, nowMs) => issuers.handleQuestion(body, nowMs) },
    },
    on: {
      "issuer-keys": ({ issuer, keys }) => issuers.handleKeys(issuer, keys),
      "issuer-fetched": ({ issuer, problem }) => issuers.handleFetched(issuer, problem),
      flush: indexWatch(parts),
      role: () => issuers.handleRole(),
    },
  };
}
