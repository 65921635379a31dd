/** The checks for each column of the table in docs/spec/life.md. They run in this order. */
import type { Service } from "../service.js";
import { backup } from "./backup.js";
import { copies } from "./copies.js";
import { events } from "./events.js";
import { periods } from "./exports.js";
import { followers } from "./followers.js";
import { history } from "./history.js";
import { keptFiles } from "./kept-files.js";
import type { Check } from "./promise.js";
import { proofs } from "./proofs.js";
import { reads } from "./reads.js";
import { times } from "./times.js";
import { Timestamps } from "./timestamps.js";
import { watches } from "./watches.js";
import { witnesses } from "./witnesses.js";

export const PROMISES: Readonly<Record<string, readonly ((service: Service) => Check)[]>> = {
  reads: [reads],
  events: [events],
  history: [history],
  times: [times],
  readers: [watches, followers],
  proofs: [proofs],
  exports: [periods],
  "kept files": [keptFiles],
  // This waits for new nodes. So the promises above ask a node that may still lack old entries.
  copies: [copies],
  backup: [backup],
  witnesses: [witnesses],
  "time stamps": [(service) => new Timestamps(service)],
};
