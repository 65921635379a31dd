/** Moves a running service to a new release of Sealane, or to a new version of its application. */
import { parseExactJson, parseNodeRelease, type UpgradeState } from "@sealane/wire/api";
import { RequestError } from "../../../base/errors.js";
import type { Feature } from "../../feature.js";
import type { BindOutput } from "../../log/log-output.js";
import type { NodeParts } from "../../requests/node-parts.js";
import { assertMayMigrate } from "../../state/formats.js";
import { nodeInfos } from "../../state/tables.js";
import { migratorOf } from "./migrator.js";
import { ownership } from "./ownership.js";
import { Releases } from "./releases.js";

export function upgrades(parts: NodeParts<BindOutput>): Feature & { state(): UpgradeState } {
  const { config, log, forwarder } = parts;
  const migrator = migratorOf(parts);
  const releases = new Releases(parts, migrator);
  const owner = ownership(parts, migrator);
  return {
    state: () => releases.state(),
    admit: owner.admit,
    duties: [owner.duty, migrator, releases],
    waiting: [releases],
    routes: {
      "GET /node/upgrade": { type: "read", run: () => releases.state() },
      "PUT /node/release": {
        type: "local",
        run({ body, node }, nowMs) {
          if (node === undefined || !log.store.read("latest").map(nodeInfos).has(node)) {
            throw new RequestError("forbidden", "Only a node of the service can say which release it runs.");
          }
          return releases.handleReport(node, parseNodeRelease(parseExactJson(body)), nowMs);
        },
      },
    },
    on: {
      start() {
        owner.assertMayStart();
        if (config.start.type === "resume") assertMayMigrate(log.store.read("latest"), config.app);
      },
      bound: ({ formats }) => releases.handleBound(formats),
      flush(_, nowMs) {
        if (log.standing.isRetired) return;
        owner.look();
        releases.handleTurn(nowMs);
        const report = releases.takeReport(nowMs);
        if (report !== undefined)
          forwarder.ask("PUT /node/release", report, nowMs, (answer) => releases.handleAnswer(answer));
      },
    },
  };
}
