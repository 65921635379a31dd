/**
 * What the members of the consortium decide with ballots, and the service's keys and certificates.
 * It also writes the first transaction of a service that is founded or recovered.
 */

import { FLAG_CHUNK_ENDS_BEFORE } from "@sealane/ledger/append";
import { parseBallot, parseExactJson } from "@sealane/wire/api";
import { listUsers } from "../../../app/users.js";
import type { Feature } from "../../feature.js";
import type { NodeParts } from "../../requests/node-parts.js";
import { governanceActions } from "./actions.js";
import { EarlyBallots } from "./ballots.js";
import { castBallot } from "./cast-ballot.js";
import { genesisOf } from "./genesis.js";
import { governanceState, untilNextCommit } from "./governance-state.js";
import { memberKeysIn } from "./member-keys.js";
import { Renewals } from "./renewals.js";
import type { ServiceState } from "./rotate-service-key.js";
import { recoveryOf } from "./service-recovery.js";

export function governance(parts: NodeParts): Feature {
  const { config, log, features } = parts;
  const { suite } = config;
  return {
    routes: {
      "GET /governance": { type: "read", run: untilNextCommit(log.store, governanceState) },
      "GET /governance/members": {
        type: "read",
        run: untilNextCommit(log.store, (committed) => memberKeysIn(committed, suite)),
      },
      "GET /governance/users": {
        type: "read",
        parameters: ["after"],
        run: (state, { query }) => listUsers(state, query.after),
      },
      "POST /governance/ballots": {
        type: "write",
        run(tx, { body }, { now }) {
          const context = { suite, service: log.service, timeOfDay: now, actions: features().actions };
          return { status: castBallot(tx, parseBallot(parseExactJson(body)), context) };
        },
      },
    },
    actions: governanceActions(suite, () => serviceState(parts)),
    duties: [new Renewals(suite, log), new EarlyBallots()],
    on: {
      start(_, nowMs) {
        const { start } = config;
        const { admit } = features();
        if (start.type === "new") log.append(genesisOf(config, start, log.store, admit), nowMs);
        // A recovery begins a new chunk, and a new secret (docs/spec/ledger.md §11.3).
        if (start.type !== "recover") return;
        const recovery = recoveryOf(config, log.store, log.beginSecret(), admit, parts.machine.agreedTime(nowMs));
        log.append(recovery, nowMs, undefined, FLAG_CHUNK_ENDS_BEFORE);
      },
    },
  };
}

function serviceState({ config, log }: NodeParts): ServiceState {
  const { latest: current, kept } = log.state.secrets;
  const secrets = {
    wrapping: config.encryption?.wrapping,
    current,
    count: kept.length,
    isSettled: log.isSecretSettled,
  };
  return { service: log.service, secrets, lastSeqno: log.replica.lastSeqno };
}
