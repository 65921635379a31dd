/**
 * Decides what an operator reads in the log: one line for each thing that they would want to know,
 * and none for normal traffic. Refused messages are only counted, because strangers can cause any
 * number of them.
 */
import { type CertificateName, CLOCKS_DIFFER_MS_MAX, type NodeEvent } from "@sealane/node";
import { missingText, type NodeState, type Standing } from "@sealane/wire/api";

const PROGRESS = {
  snapshot: (percent: number) => `loaded ${percent} % of its snapshot. It will then replay the entries after it`,
  replay: (percent: number) => `replayed ${percent} % of the entries that pages.cache lacks`,
  whole: (percent: number) => `done ${percent} % of its work on pages.cache`,
};

export type Level = "info" | "warn" | "error";

/** The part of a logger that is used here. A logger made by `pino` has it. */
export type Logger = { readonly [level in Level]: (fields: object, message: string) => void };

export interface LogLine {
  readonly level: Level;
  readonly message: string;
  readonly fields: object;
}

/** @returns undefined for normal traffic. */
export function eventLine(event: NodeEvent): LogLine | undefined {
  switch (event.type) {
    case "role": {
      const { role, view } = event;
      return info(ROLE_MESSAGES[role], { event: "role", role, view });
    }
    case "joiner": {
      const { id, apiAddress } = event;
      const message = `Node ${id} asks to join. It takes part once members have voted for it: sealane trust ${id}`;
      return info(message, { event: "joiner", node: id, apiAddress });
    }
    case "transfer": {
      const { to, outcome } = event;
      return info(`The attempt to make ${to} the primary has ended: ${outcome}.`, { event: "transfer", to, outcome });
    }
    case "replaced": {
      const { node, by, silentMs, heldOnly } = event;
      const lastCopy =
        heldOnly === undefined
          ? ""
          : `No other node is known to have a good copy of the entries ${heldOnly.first} to ${heldOnly.last}. Keep the disk of the silent node. `;
      const message =
        `Node ${node} was silent for ${Math.floor(silentMs / 1_000)} s, so the spare ${by} has taken its place. ` +
        lastCopy +
        `Start ${node} again, and it is the next spare. If it is lost for good, run: sealane remove ${node}`;
      return {
        level: "warn",
        message,
        fields: { event: "replaced", node, by, silentMs, ...(heldOnly && { heldOnly }) },
      };
    }
    case "removal-unconfirmed": {
      const { type, by } = event;
      const message =
        "Other nodes say that members have removed this one. Too few of the nodes that it knows can confirm this. " +
        "If it is true, stop this node for good.";
      return { level: "warn", message, fields: { event: type, by } };
    }
    case "rejected": {
      if (event.code === "release-before-0.5.0") {
        const message =
          `Node ${event.peer} has no post-quantum key exchange, which this service requires. ` +
          "Install Sealane 0.5.0 or later there, and start it again.";
        return { level: "error", message, fields: { event: "old-release", node: event.peer } };
      }
      if (event.code !== "release-0.1.0") return undefined;
      const message =
        `Node ${event.peer} runs Sealane 0.1.0, which cannot work together with later releases. ` +
        "Stop all nodes, upgrade all of them, and start them again.";
      return { level: "error", message, fields: { event: "old-release", node: event.peer } };
    }
    case "formats": {
      const { formats } = event;
      const text = `The service uses formats ${formats} now. Nodes can no longer go back to a release without them.`;
      return info(text, { event: "formats", formats });
    }
    case "migration": {
      const { name, failure, skippedEvents } = event;
      const fields = { event: "migration", name };
      if (skippedEvents !== undefined) {
        const message = `The migration "${name}" is complete. Events never change, so it has skipped ${skippedEvents}.`;
        return { level: "warn", message, fields: { ...fields, skippedEvents } };
      }
      if (failure === undefined) return info(`The migration "${name}" is complete.`, fields);
      const message = `The migration "${name}" failed and changed nothing since its last transaction: ${failure}`;
      return { level: "error", message, fields };
    }
    case "snapshot-failed": {
      const { seqno, problem, message } = event;
      const text = `There is no snapshot at ${seqno}: ${message}`;
      return { level: "warn", message: text, fields: { event: "snapshot-failed", seqno, problem } };
    }
    case "snapshot-skipped": {
      const { type, name, why } = event;
      const message = `This node starts without the snapshot ${name}: ${why}.`;
      return { level: "warn", message, fields: { event: type, name } };
    }
    case "rebuilding": {
      const { type, why, map, percent, stage } = event;
      if (percent !== undefined) {
        const message = `This node has ${PROGRESS[stage ?? "whole"](percent)}.`;
        return { level: "warn", message, fields: { event: type, map, stage, percent } };
      }
      const what = map === undefined ? "builds pages.cache from its ledger" : `reads all of "${map}" for its indexes`;
      const message = `This node ${what}, because ${why}. A large state takes minutes.`;
      return { level: "warn", message, fields: { event: type, map } };
    }
    case "repaired": {
      const { type, what, from } = event;
      const message = `This node has repaired ${what} from ${from}. Check its disk.`;
      return { level: "warn", message, fields: { event: type, what, from } };
    }
    case "skipped-ahead": {
      const { type, from, to } = event;
      const what = "This node was far behind, and continues from a snapshot";
      return info(`${what}. It fetches the entries ${from} to ${to} afterwards.`, { event: type, from, to });
    }
    case "problem":
      return problemLine(event.what, event.why);
    case "clock":
      return clockLine(event.aheadMs, event.isTie);
    case "disk":
      return roomLine(event);
    case "web-certificate": {
      const { type, problem } = event;
      if (problem === undefined) return info("Web pages see the new certificate now.", { event: type });
      return { level: "warn", message: `Web pages still see the old certificate. ${problem}`, fields: { event: type } };
    }
    default:
      return undefined;
  }
}

/** @param why - Undefined when the work succeeds again. */
export function problemLine(what: string, why: string | undefined): LogLine {
  const fields = { event: "problem", what };
  if (why === undefined) return info(`This node can ${what} again.`, fields);
  return { level: "warn", message: `This node cannot ${what}: ${why}.`, fields };
}

const ROLE_MESSAGES = {
  primary: "This node is the primary now.",
  backup: "This node is a backup now.",
  candidate: "This node hears from no primary, and asks to become the primary.",
  none: "This node has no role in the service now.",
} as const;

/** Says whether the service can commit, and which nodes are missing. */
export function standingLine({ canCommit, reason, missing }: Standing): LogLine {
  if (canCommit) return info("The service can commit.", { event: "standing", canCommit });
  const fields = { event: "standing", canCommit, missing: missing.map(({ id }) => id) };
  const who = missing.map((node) => ` Missing: ${missingText(node)}.`).join("");
  return { level: "warn", message: `The service cannot commit: ${reason}.${who}`, fields };
}

/** @param neededBytes - If less is free, the line is a warning. */
export function diskLine(dataDir: string, freeBytes: number, neededBytes: number): LogLine {
  const fields = { event: "disk", dataDir, freeBytes };
  if (freeBytes >= neededBytes) return info(`The disk of ${dataDir} has enough room again.`, fields);
  const message = `The disk of ${dataDir} has only ${Math.floor(freeBytes / 2 ** 20)} MiB left. ${MAKE_ROOM}`;
  return { level: "warn", message, fields };
}

const MAKE_ROOM = "Free some space, make the disk larger, or run: sealane ledger archive DATA_DIR TARGET";

function roomLine({ state, freeBytes, lacksDescriptors }: Extract<NodeEvent, { type: "disk" }>): LogLine {
  const fields = { event: "room", state, freeBytes };
  if (lacksDescriptors) {
    const what = "This process can open no more files. The node confirms nothing until it can, and then continues";
    return { level: "error", message: `${what}. Raise its limit (ulimit -n).`, fields };
  }
  switch (state) {
    case "ok":
      return info("There is room on the disk again. This node works as before.", fields);
    case "low": {
      const what = "The disk is nearly full. This node takes no writes from clients, and another one should lead";
      return { level: "warn", message: `${what}. ${MAKE_ROOM}`, fields };
    }
    case "full": {
      const what = "The disk is full. This node confirms nothing until it can store it, and then continues by itself";
      return { level: "error", message: `${what}. ${MAKE_ROOM}`, fields };
    }
    default:
      return state satisfies never;
  }
}

function clockLine(aheadMs: number, isTie = false): LogLine {
  const fields = { event: "clock", aheadMs };
  if (Math.abs(aheadMs) <= CLOCKS_DIFFER_MS_MAX) return info("The clock of this machine is right again.", fields);
  const message = isTie
    ? "The clocks of the nodes differ, and too few agree to show which are right. Check the clock of each machine."
    : `${clockText(aheadMs)}. Set it, and keep it right with NTP. Until then another node should lead.`;
  return { level: "warn", message, fields };
}

/** Says how wrong a clock is. */
export function clockText(aheadMs: number): string {
  const seconds = Math.round(Math.abs(aheadMs) / 1_000);
  return `The clock of this machine is ${seconds} s ${aheadMs > 0 ? "ahead of" : "behind"} those of the other nodes`;
}

/** Tools renew a certificate earlier. So if only this is left, something has gone wrong. */
const CERTIFICATE_MS_MIN = 7 * 24 * 3_600_000;
/** Earlier releases made certificates that end. `Renewals` in `@sealane/node` replaces them. */
const UPGRADE = "A primary of a current release replaces it, so upgrade all nodes.";
const CERTIFICATES = {
  service: ["The certificate of the service", UPGRADE],
  node: ["The certificate of this node", UPGRADE],
  web: ["The certificate for web pages", "Renew the files of --web-cert and --web-key. This needs no restart."],
} as const;

/** @returns what to do about a certificate that ends soon; undefined while there is time. */
export function certificateText(certificate: CertificateName, endMs: number, nowMs: number): string | undefined {
  if (endMs - nowMs >= CERTIFICATE_MS_MIN) return undefined;
  const [what, action] = CERTIFICATES[certificate];
  return `${what} ${endMs > nowMs ? "ends" : "ended"} on ${dayOf(endMs)}. ${action}`;
}

/** @param text - See `certificateText`. */
export function certificateLine(certificate: CertificateName, endMs: number, text: string | undefined): LogLine {
  const fields = { event: "certificate", certificate, endMs };
  if (text === undefined) return info(`${CERTIFICATES[certificate][0]} is valid until ${dayOf(endMs)}.`, fields);
  return { level: "warn", message: text, fields };
}

function dayOf(ms: number): string {
  return new Date(ms).toISOString().slice(0, 10);
}

export function phaseLine({ nodeId, phase }: NodeState): LogLine {
  return info(`Node ${nodeId} is ${phase}.`, { event: "phase", phase });
}

export function info(message: string, fields: object): LogLine {
  return { level: "info", message, fields };
}
