/** Refuses the options of a node that are unknown, or that cannot work. */
import { fieldsOf } from "@sealane/wire";
import { ANY, checkOptions, FLAG, type Known } from "@sealane/wire/internal";
import type { ListenOptions, NodeOptions, WebOptions } from "./options.js";

type Shared = Omit<NodeOptions, "dataDir" | "service" | "node" | "api" | "signal" | "standIns">;
type Service = NodeOptions["service"];

/** The options that a cluster gives to each of its nodes. */
export const SHARED_OPTIONS: Known<Shared> = {
  ...{ app: ANY, public: FLAG, development: FLAG, attestation: ANY, archives: ANY, web: ANY },
  ...{ electionTimeoutMs: ANY, heartbeatMs: ANY, commitTimeoutMs: ANY, signing: ANY },
  ...{ preVote: FLAG, leaderStickiness: FLAG, readLease: ANY, observer: ANY, observeTraffic: FLAG },
  ...{ snapshotEvery: ANY, cacheBytes: ANY, scrubEveryMs: ANY, upgradeAfterMs: ANY, replaceAfterMs: ANY },
};
const NODE: Known<NodeOptions> = {
  ...{ dataDir: ANY, service: ANY, node: ANY, api: ANY, signal: ANY, standIns: ANY },
  ...SHARED_OPTIONS,
};
export const CURVES = ["P-256", "P-384"];
const SERVICES: { readonly [Type in Service["type"]]: Known<Extract<Service, { type: Type }>> } = {
  new: { type: ANY, members: ANY, recoveryThreshold: ANY, curve: CURVES },
  join: { type: ANY, url: ANY, serviceCertificate: ANY, from: ["snapshot", "beginning"] },
  resume: { type: ANY },
  recover: { type: ANY },
  restore: { type: ANY, backup: ANY, plan: ANY, serviceCertificate: ANY, earlierCertificate: ANY, ledgerSecrets: ANY },
};
const LISTEN: Known<ListenOptions> = { host: ANY, port: ANY, published: ANY };
const WEB: Known<WebOptions> = {
  ...{ host: ANY, port: ANY, certificateFile: ANY, keyFile: ANY, origins: ANY },
  ...{ idleMs: ANY, tlsMin: ["1.2", "1.3"] },
};
const PORT_MAX = 65_535;

/** @throws {TypeError} for an unknown option. @throws {RangeError} for one that cannot work. */
export function checkNodeOptions(options: NodeOptions): void {
  checkOptions("startNode", options, NODE);
  const { dataDir, service, node, api } = options;
  checkOptions("node", node, LISTEN);
  checkOptions("api", api, LISTEN);
  checkSharedOptions(options);
  checkService(service);
  for (const [name, at] of Object.entries({ node, api })) if (at !== undefined) requireAddress(name, at);
  demand("dataDir", typeof dataDir === "string" && dataDir !== "", "the path of a directory");
}

export function checkService(service: Service): void {
  const known = Object.hasOwn(SERVICES, `${service?.type}`) ? SERVICES[service.type] : undefined;
  checkOptions("service", service, known ?? { type: Object.keys(SERVICES) });
  demand("service", known !== undefined, 'an object with a type, such as { type: "new" }');
  if (service.type === "join")
    demand("url", URL.parse(service.url)?.protocol === "https:", "the address of a node, such as https://host:8001");
}

export function checkSharedOptions(options: Shared): void {
  const { app, attestation, archives, web, signing, readLease, observer } = options;
  checkOptions("web", web, WEB);
  checkOptions("signing", signing, { entriesMax: ANY, delayMsMax: ANY, fixed: FLAG });
  checkOptions("readLease", readLease, { clockDriftMax: ANY });
  const ofType = attestation?.type === "virtual" ? { appFile: ANY } : { endorsements: ANY, standIn: ANY };
  checkOptions("attestation", attestation, { type: ["snp", "virtual"], ...ofType });
  demand("attestation", attestation === undefined || attestation.type !== undefined, 'of the type "snp" or "virtual"');
  demand("app", app === undefined || Array.isArray(fieldsOf(app).routes), "what defineApp returns");
  demand("archives", archives === undefined || Array.isArray(archives), "a list");
  demand("observer", observer === undefined || typeof observer === "function", "a function");
  if (web !== undefined) requireAddress("web", web);
  demand("origins", web === undefined || Array.isArray(web.origins), "a list");

  const { electionTimeoutMs, heartbeatMs, commitTimeoutMs, scrubEveryMs, snapshotEvery } = options;
  const times = { electionTimeoutMs, heartbeatMs, commitTimeoutMs, scrubEveryMs, idleMs: web?.idleMs };
  for (const [name, ms = 1] of Object.entries(times)) demand(name, Number.isFinite(ms) && ms > 0, "a number above 0");
  // With `Infinity`, these never happen.
  const { upgradeAfterMs, replaceAfterMs } = options;
  for (const [name, ms = 0] of Object.entries({ upgradeAfterMs, replaceAfterMs, delayMsMax: signing?.delayMsMax }))
    demand(name, typeof ms === "number" && ms >= 0, "a number of at least 0");
  for (const [name, count = 1] of Object.entries({ snapshotEvery, entriesMax: signing?.entriesMax }))
    demand(
      name,
      count >= 1 && (Number.isInteger(count) || count === Number.POSITIVE_INFINITY),
      "a whole number above 0",
    );
}

function requireAddress(name: string, { host, port }: Pick<ListenOptions, "host" | "port">): void {
  const isValid = typeof host === "string" && Number.isInteger(port) && port >= 0 && port <= PORT_MAX;
  demand(name, isValid, `a host with a port from 0 to ${PORT_MAX}`);
}

function demand(name: string, holds: boolean, what: string): void {
  if (!holds) throw new RangeError(`the option "${name}" must be ${what}`);
}
