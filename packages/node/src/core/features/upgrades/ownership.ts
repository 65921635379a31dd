/**
 * Records the application of the ledger and whether it is public, and keeps out the nodes that
 * cannot run it (docs/spec/node.md §7).
 */
import type { Reader, Transaction } from "@sealane/kv";
import { safeText } from "@sealane/wire";
import type { JoinerApp } from "@sealane/wire/internal";
import { migrationProgress } from "../../../app/migrations.js";
import {
  CLOSED_FOR_GOOD,
  DEFAULT_APP,
  isRecordedPublic,
  isSurelyDefault,
  LOG_APP,
  mayRun,
  NOT_DECIDED,
  nameAfter,
  otherAppText,
  recordApp,
  recordedApp,
  recordPublic,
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
  const isPublic = claim.isPublic === true;

  function isNameDue(latest: Reader): boolean {
    const before = recordedApp(latest);
    if (nameAfter(claim, before) === before || claim.isVisitor === true) return false;
    if (claim.name === LOG_APP) return formatsIn(latest) >= FORMATS_WITH_LOG_GATE;
    return claim.name !== DEFAULT_APP || isDefaultForGood(latest);
  }

  /**
   * The default name overrides every sign of an application, so it must be certain. Before these
   * formats, an earlier release could still give the ledger an application, and record nothing.
   */
  function isDefaultForGood(latest: Reader): boolean {
    const isAskedFor = isPublic || (claim.names === undefined && config.isEmbedded !== true);
    return isAskedFor || (formatsIn(latest) >= FORMATS_WITH_SEALING_2 && isSurelyDefault(latest));
  }

  function isPublicDue(latest: Reader): boolean {
    return isPublic && !isRecordedPublic(latest) && !fitness.isLog(latest);
  }

  function record(tx: Transaction): void {
    recordApp(tx, claim);
    if (isPublicDue(tx)) recordPublic(tx);
  }

  const duty: Duty = {
    take(store) {
      const latest = store.read("latest");
      if (!(isNameDue(latest) || isPublicDue(latest)) || !migrator.canRun(latest)) return [];
      const tx = store.begin();
      record(tx);
      return tx.writeSet();
    },
  };

  const admit: JoinerCheck = {
    checkRequest: (latest, _id, _request, { app }) => app && checkJoiner(latest, app),
    checkBallot: () => ({}),
    checkFirst(tx) {
      if (config.start.type === "new") record(tx);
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

  /** Why this node cannot answer for its service. Only a whole ledger shows a lack of choice. */
  function misfit(latest: Reader, isWhole: boolean): FaultError | undefined {
    if (claim.isVisitor === true) return undefined;
    if (fitness.isOther(latest))
      return new FaultError("other-app", otherAppText("The ledger", fitness.ownerOf(latest), claim.name));
    return isWhole && fitness.lacksChoice(latest) ? new FaultError("not-public", NOT_DECIDED) : undefined;
  }

  /** A node that runs while its service is closed follows the ledger. A later start is refused. */
  function requireNotClosed(latest: Reader): void {
    if (isPublic && fitness.isLog(latest)) throw new FaultError("not-public", CLOSED_FOR_GOOD);
  }

  /** @throws FaultError `other-app`, `not-public`. */
  function assertMayStart(): void {
    const latest = log.store.read("latest");
    const refusal = misfit(latest, config.start.type === "recover" || isCaughtUp(latest));
    if (refusal !== undefined) throw refusal;
    requireNotClosed(latest);
  }

  /**
   * The ledger may get another application while this node runs. A node that counts for majorities
   * must then stay, because the others may need it.
   * @throws FaultError `other-app`, `not-public` on a joiner.
   */
  function look(): void {
    const latest = log.store.read("latest");
    const isJoining = log.standing.phase === "joining";
    if (isJoining) requireNotClosed(latest);
    const isOther = (fitness.isOther(latest) || fitness.lacksChoice(latest)) && isCaughtUp(latest);
    const refusal = isOther && !wasOther ? misfit(latest, true) : undefined;
    wasOther = isOther;
    if (refusal === undefined) return;
    if (isJoining) throw refusal;
    outputs.observe?.({ type: "application-failed", what: "this node", why: refusal.message });
  }

  /** A joiner replays the history first. Only its own record shows that it has caught up. */
  function isCaughtUp(latest: Reader): boolean {
    return latest.map(nodeInfos).has(config.id);
  }

  return { duty, admit, assertMayStart, look };
}
