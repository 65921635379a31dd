/** What `sealane found` tells its user at the end. */

import { join } from "node:path";
import { NODE_FILES } from "@sealane/ledger/names/internal";
import { formatAddress } from "@sealane/wire";
import { moduleOf } from "../app.js";
import { shell } from "../shell.js";
import { type FoundFlags, isThisMachine, type PlannedNode, SETTINGS_FILE, USER_KEY_FILE } from "./plan.js";

const NO_USER = "Only users with an API key can read and write. The members add one with `sealane user add`.";

interface Founded {
  readonly folder: string;
  readonly flags: FoundFlags;
  readonly places: readonly [PlannedNode, ...PlannedNode[]];
  /** The members whose keys are in the folder. */
  readonly names: readonly string[];
  /** How many members keep their own keys. */
  readonly others: number;
  readonly majority: number;
  readonly nodeIds: readonly string[];
  /** The SHA-256 of the service's public key, in hex. */
  readonly fingerprint: string;
}

export function nextSteps(founded: Founded): string {
  const { folder, names, others, majority } = founded;
  const summary = `The service in ${shell.word(folder)} has 3 nodes. ${majority} of ${names.length + others} members decide.`;
  const parts = [[summary], starting(founded), using(founded), trusting(founded), guarding(founded)];
  return parts
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join("\n"))
    .join("\n\n");
}

function starting({ folder, flags: { app }, places }: Founded): string[] {
  const start = (dir: string): string =>
    `  sealane start --data-dir ${shell.word(dir)} --config ${shell.word(join(dir, SETTINGS_FILE))}`;
  if (isThisMachine(places[0].api.host))
    return ["Start each node in a terminal of its own:", ...places.map(({ name }) => start(join(folder, name)))];
  const withApp =
    app === undefined || moduleOf(app) === undefined ? "" : ` It needs ${shell.word(app)} with its packages there too.`;
  return [
    `Move each node to its host, and start it there.${withApp}`,
    ...places.flatMap(({ name, api: { host } }) => [
      `  scp -rp ${shell.word(localPath(join(folder, name)))} ${shell.word(host.includes(":") ? `[${host}]:` : `${host}:`)}`,
      start(name),
    ]),
    "Then delete the nodes here. An old copy of a node must never run.",
    `Nodes reach each other at the ports ${portsOf(places, "node")} and ${portsOf(places, "api")}. Clients need only ${portsOf(places, "api")}.`,
  ];
}

function portsOf(places: readonly PlannedNode[], kind: "node" | "api"): string {
  return [...new Set(places.map((place) => place[kind].port))].join(", ");
}

function using({
  folder,
  flags: { app, user, public: isPublic },
  places,
  names: [name],
  fingerprint,
}: Founded): string[] {
  const variables = {
    SEALANE_URL: `https://${formatAddress(places[0].api)}`,
    SEALANE_SERVICE_CERT: join(folder, NODE_FILES.service),
    ...(user !== undefined && { SEALANE_USER_API_KEY: join(folder, USER_KEY_FILE) }),
  };
  const key = name === undefined ? "MEMBER_KEY.pem" : shell.word(join(folder, "members", name, "signing.pem"));
  return [
    "Give service.pem to every client and member. It holds no secret.",
    ...shell.setVariables(variables).map((line) => `  ${line}`),
    `  sealane status --member-key ${key}`,
    "Tell auditors the fingerprint of the service's key. They compare it with that of their files.",
    `fingerprint: ${fingerprint}`,
    ...(moduleOf(app) === undefined && user === undefined
      ? [isPublic === true ? "The service is public: anybody who reaches a node may read and write." : NO_USER]
      : []),
  ];
}

function trusting({ names, majority, nodeIds }: Founded): string[] {
  if (names.length >= majority) return [];
  return [
    `node1 and node2 still need votes. When all nodes run, each of ${majority} members runs:`,
    ...nodeIds.slice(1).map((id) => `  sealane trust ${id} --member-key MEMBER_KEY.pem`),
  ];
}

function guarding({ folder, flags, names, others, majority }: Founded): string[] {
  const holders = names.length + (flags.memberEncryptionKey === undefined ? 0 : others);
  const shares = flags.recoveryThreshold ?? Math.floor(holders / 2) + 1;
  const row = (path: string, text: string): string => `  ${shell.word(join(folder, path))}: ${text}`;
  return [
    "Guard these:",
    ...["node0", "node1", "node2"].map((name) => row(name, "a node's keys open the whole ledger")),
    ...names.map((name) => row(join("members", name), `give it to ${name}, and delete it here`)),
    ...(flags.user === undefined ? [] : [row(USER_KEY_FILE, `the API key of ${flags.user}`)]),
    ...(names.length === 0
      ? []
      : [`A member votes with signing.pem, and anyone who has ${majority} such keys decides alone.`]),
    holders === 0
      ? "No member has an encryption key, so nobody can open a backup. See `sealane member add`."
      : `A backup opens only with ${shares} of the ${holders} private encryption keys, so do not lose them.`,
  ];
}

/** `scp` would read a colon as the end of a host, and a hyphen as the start of a flag. */
function localPath(path: string): string {
  return /^[^/\\]{2,}:|^-/.test(path) ? `./${path}` : path;
}
