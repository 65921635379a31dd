/** Puts the console together: the link to a service, the answers, and the server of the page. */
import { ANY, checkOptions, type Known } from "@sealane/wire/internal";
import { csvFile } from "./csv.js";
import { callEndpoint, listEndpoints } from "./endpoints.js";
import { listEvents } from "./events.js";
import { auditFile, keptFile, proofFile } from "./evidence.js";
import { listUsers, showGovernance } from "./governance.js";
import { HealthCheck } from "./health-check.js";
import { Link, type LinkOptions } from "./link.js";
import { listChanges, listHistory, listKeys, listMaps, showIdentity } from "./maps.js";
import { watchOutline } from "./outline.js";
import { problemOf } from "./problems.js";
import { openSafeguards, type SafeguardOptions } from "./safeguards.js";
import { type Address, type Handlers, type RunningConsole, serve } from "./server.js";

export interface ConsoleOptions extends LinkOptions, SafeguardOptions, Address {}

const OPTIONS: Known<ConsoleOptions> = {
  ...{ urls: ANY, ledger: ANY, credentials: ANY, users: ANY, signPass: ANY, explain: ANY, onWarning: ANY },
  ...{ attested: ANY, clientCertificate: ANY, timeoutMs: ANY, backup: ANY, checkpoints: ANY, port: ANY, secret: ANY },
};

/**
 * Serves the console on 127.0.0.1. Anyone who has its address acts with the given credentials.
 * @throws {ConsoleError} for a wrong port or secret, and `ClientError` if no node accepts the
 * credentials.
 * @example
 * const { url, stop } = await startConsole({ urls, credentials: () => ({ serviceCertificate }) });
 */
export async function startConsole(options: ConsoleOptions): Promise<RunningConsole> {
  checkOptions("startConsole", options, OPTIONS);
  checkOptions('"checkpoints"', options.checkpoints, { log: ANY, policy: ANY });
  const safeguards = await openSafeguards(options);
  const link = await Link.open(options);
  const health = new HealthCheck(link);
  const outline = watchOutline(link);
  const handlers: Handlers = {
    outline: ({ signal }) => outline(signal),
    health: () => health.look(),
    backup: () => safeguards.backup(link),
    witnesses: () => safeguards.witnesses(link),
    maps: ({ signal }) => listMaps(link.client, signal),
    keys: (question) => listKeys(link.client, question),
    csv: (question) => csvFile(link.client, question),
    identity: (question) => showIdentity(link, question),
    history: (question) => listHistory(link.client, question),
    changes: (question) => listChanges(link.client, question),
    events: (question) => listEvents(link.client, question),
    proof: (question) => proofFile(link, question),
    audit: (question) => auditFile(link, question),
    kept: (question) => keptFile(link, question),
    governance: ({ signal }) => showGovernance(link.client, signal),
    users: (question) => listUsers(link.client, question),
    endpoints: ({ signal }) => listEndpoints(link.client, signal),
    call: (question) => callEndpoint(link, question),
  };
  try {
    const { url, stop } = await serve(options, {
      handlers,
      problemOf: (error) => problemOf(error, link.explain),
      before: () => link.refresh(),
    });
    return { url, stop: () => stop().finally(() => link.close()) };
  } catch (error) {
    link.close();
    throw error;
  }
}
