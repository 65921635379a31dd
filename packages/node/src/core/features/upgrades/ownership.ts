/**
 * Records the application of the ledger, and keeps out the nodes that cannot run it
 * (docs/spec/node.md §7).
 */
import type { Reader } from "@sealane/kv";
import { safeText } from "@sealane/wire";
import type { JoinerApp } from "@sealane/wire/internal";
import { migrationProgress } from "../../../app/migrations.js";
import {
  DEFAULT_APP,
  isSurelyDefault,
  LOG_APP,
  mayRun,
  nameAfter,
  otherAppText,
  recordApp,
  recordedApp,
} from "../../../app/ownership.js";
import { conflict, FaultError } from "../../../base/errors.js";
import { formatsIn } from "../../../base/tables.js";
import type { Duty, JoinerCheck } from "../../feature.js";
import type { NodeParts } from "../../requests/node-parts.js";
import { FORMATS_WITH_LOG_GATE, FORMATS_WITH_SEALING_2 } from "../../state/formats.js";
import { nodeInfos } from "../../state/tables.js";
import type { Migrator } from "./migrator.js";

export function ownership({ config, log, outputs, execution: { fitness } }: NodeParts, migrator: Migrator) {
  const { claim } = fitness;
  /** What `look` has found last. */
  let wasOther = false;
  const hasPorts = config.isEmbedded !== true;
  const isDefault = claim.name === DEFAULT_APP;
  const isAskedFor = claim.names === undefined;
  let mayWarn = hasPorts && isDefault && !isAskedFor;

  const isDue = (latest: Reader): boolean => {
    const before = recordedApp(latest);
    if (nameAfter(claim, before) === before || claim.isVisitor === true) return false;
    if (claim.name === LOG_APP && formatsIn(latest) < FORMATS_WITH_LOG_GATE) return false;
    return (!isDefault || isDefaultForGood(latest)) && migrator.canRun(latest);
  };

  /**
   * The default name overrides every sign of an application, so it must be certain. Before these
   * formats, an earlier release could still give the ledger an application, and record nothing.
   */
  function isDefaultForGood(latest: Reader): boolean {
    return (hasPorts && isAskedFor) || (formatsIn(latest) >= FORMATS_WITH_SEALING_2 && isSurelyDefault(latest));
  }

  const duty: Duty = {
    take(store) {
      if (!isDue(store.read("latest"))) return [];
      const tx = store.begin();
      recordApp(tx, claim);
      return tx.writeSet();
    },
  };

  const admit: JoinerCheck = {
    checkRequest: (latest, _id, _request, { app }) => app && checkJoiner(latest, app),
    checkBallot: () => ({}),
    checkFirst(tx) {
      if (config.start.type === "new") recordApp(tx, claim);
      return {};
    },
    allowsReturn: () => false,
  };

  /** The answer does not name the application of the service, because anyone can ask to join. */
  function checkJoiner(latest: Reader, { names, migrations }: JoinerApp): void {
    if (!mayRun(names, fitness.ownerOf(latest))) {
      const [name = DEFAULT_APP] = names ?? [];
      const given = name === DEFAULT_APP ? "has none" : `has another one, "${safeText(name)}"`;
      throw conflict(
        `This service runs an application, and the joining node ${given}. Start it with the same --app as the other nodes (in a program: app).`,
      );
    }
    const { done, current } = migrationProgress(latest);
    if (migrations >= done.length + Number(current !== undefined)) return;
    throw conflict(
      "The application of the joining node lacks a migration that this service has run. Start it with the same version as the other nodes.",
    );
  }

  function refusal(latest: Reader): FaultError {
    return new FaultError("other-app", otherAppText("The ledger", fitness.ownerOf(latest), claim.name));
  }

  /** @throws FaultError `other-app`. */
  function assertMayStart(): void {
    const latest = log.store.read("latest");
    if (claim.isVisitor !== true && fitness.isOther(latest)) throw refusal(latest);
  }

  /**
   * The ledger may get another application while this node runs. A node that counts for majorities
   * must then stay, because the others may need it.
   * @throws FaultError `other-app` on a joiner, which a node of an earlier release has let in.
   */
  function look(): void {
    const latest = log.store.read("latest");
    if (mayWarn && isCaughtUp(latest)) {
      mayWarn = false;
      if (recordedApp(latest) === undefined && !fitness.isOther(latest)) outputs.observe?.({ type: "no-application" });
    }
    const isOther = claim.isVisitor !== true && fitness.isOther(latest) && isCaughtUp(latest);
    const isNews = isOther && !wasOther;
    wasOther = isOther;
    if (!isNews) return;
    if (log.standing.phase === "joining") throw refusal(latest);
    outputs.observe?.({ type: "application-failed", what: "this node", why: refusal(latest).message });
  }

  /** A joiner replays the history first. Only its own record shows that it has caught up. */
  function isCaughtUp(latest: Reader): boolean {
    return latest.map(nodeInfos).has(config.id);
  }

  return { duty, admit, assertMayStart, look };
}
