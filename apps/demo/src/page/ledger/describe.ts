/** Describes an entry in a few words, from its public part. */
import { whole } from "@sealane/console/ui";
import type { DecodedEntry } from "@sealane/ledger";

export type EntryKind = "signature" | "service" | "application";

/** Readable names for the tables of the service. */
const TABLE_NAMES: Readonly<Record<string, string>> = {
  "public:ccf.gov.nodes.info": "nodes",
  "public:ccf.gov.nodes.endorsed_certificates": "endorsed certificates",
  "public:ccf.gov.service.info": "service",
  "public:ccf.gov.members.certs": "members",
  "public:sealane.gov.ballots": "ballots",
  "public:sealane.gov.members.ballots": "ballots of members",
  "public:sealane.gov.members.former": "former members",
  "public:sealane.gov.configuration": "configuration",
  "public:sealane.service.rotation": "new service key",
};

export function kindOf({ isSignature, publicMaps }: DecodedEntry): EntryKind {
  if (isSignature) return "signature";
  return publicMaps.some(({ name }) => /^public:(ccf|sealane)\./.test(name)) ? "service" : "application";
}

export function aboutEntry(entry: DecodedEntry): string {
  if (entry.signature !== undefined) return `over ${whole(entry.seqno)} leaves`;
  const tables = entry.publicMaps.map(({ name }) => TABLE_NAMES[name] ?? name.replace(/^public:/, ""));
  const sealed = entry.privateBytes === 0 ? [] : [`${whole(entry.privateBytes)} encrypted bytes`];
  return [...tables, ...sealed].join(", ");
}
