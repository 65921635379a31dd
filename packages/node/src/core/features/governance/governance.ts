/**
 * What the members of the consortium decide with ballots, and the service's keys and certificates.
 * It also writes the first transaction of a service that is founded or recovered.
 */
import { FLAG_CHUNK_ENDS_BEFORE } from "@sealane/ledger/append";
import type { NodeId } from "@sealane/wire";
import { parseBallot, parseExactJson } from "@sealane/wire/api";
import { listUsers } from "../../../app/users.js";
import type { Feature } from "../../feature.js";
import type { NodeParts } from "../../requests/node-parts.js";
import { type Liveness, livenessAfter } from "../membership/living-majority.js";
import type { WaitingJoiners } from "../membership/waiting-joiners.js";
import type { BallotContext } from "./ballot-context.js";
import { EarlyBallots } from "./ballots.js";
import { castBallot } from "./cast-ballot.js";
import { genesisOf } from "./genesis.js";
import { committedGovernance } from "./governance-state.js";
import { Renewals } from "./renewals.js";
import { recoveryOf } from "./service-recovery.js";

export function governance(parts: NodeParts, joiners: WaitingJoiners): Feature {
  const { config, log } = parts;
  return {
    routes: {
      "GET /governance": { type: "read", run: committedGovernance(log.store) },
      "GET /governance/users": {
        type: "read",
        parameters: ["after"],
        run: (state, { query }) => listUsers(state, query.after),
      },
      "POST /governance/ballots": {
        type: "write",
        run: (tx, { body }, { now }) => ({
          status: castBallot(tx, parseBallot(parseExactJson(body)), contextOf(parts, joiners, now)),
        }),
      },
    },
    duties: [new Renewals(config.suite, log), new EarlyBallots()],
    on: {
      start(_, nowMs) {
        const { start } = config;
        if (start.type === "new") log.append(genesisOf(config, start, log.store), nowMs);
        // A recovery begins a new chunk, and a new secret (docs/spec/ledger.md §11.3).
        if (start.type !== "recover") return;
        log.append(recoveryOf(config, log.store, log.beginSecret()), nowMs, undefined, FLAG_CHUNK_ENDS_BEFORE);
      },
    },
  };
}

/** @param now - The time of day. */
export function contextOf(
  { config, machine, log, peers }: NodeParts,
  joiners: WaitingJoiners,
  now: number,
): BallotContext {
  const { suite, id, timing, encryption } = config;
  const { view, lastSeqno, commitSeqno } = log.replica;
  const { latest: current, kept } = log.state.secrets;
  const nowMs = machine.timerAt(now);
  const livenessOf = (other: NodeId): Liveness => {
    if (other === id) return "answers";
    const lastAckMs = log.replica.peers.find(({ node }) => node === other)?.lastAckMs ?? nowMs;
    return livenessAfter(nowMs - peers.heardMs(other), nowMs - lastAckMs, timing.heartbeatMs);
  };
  const isSettled = current.from <= commitSeqno + 1;
  const secrets = { wrapping: encryption?.wrapping, current, count: kept.length, isSettled };
  const verifyQuote = config.attested?.verifyQuote;
  return { suite, service: log.service, nowMs: now, joiners, id, view, livenessOf, lastSeqno, secrets, verifyQuote };
}
