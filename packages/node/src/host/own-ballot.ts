/** Votes as the first member, at a node that has that member's key in its directory. */
import { performance } from "node:perf_hooks";
import { setTimeout as delay } from "node:timers/promises";
import { pemEncode } from "@sealane/crypto";
import { readPrivateKey } from "@sealane/crypto/files";
import { InputError } from "@sealane/crypto/input";
import { NODE_FILES } from "@sealane/ledger/names/internal";
import { utf8 } from "@sealane/wire";
import type { GovernanceAction } from "@sealane/wire/api";
import { unlessThrown } from "../base/errors.js";
import type { ApiHandlers } from "./api/api-server.js";
import type { DataDir } from "./directory/data-dir.js";
import type { RunningNode } from "./running-node.js";
import { signedBallot } from "./vote.js";

const PAUSE_MS = 20;

/** @returns the HTTP status of the answer. */
export type OwnBallot = (action: GovernanceAction) => Promise<number>;

/**
 * The ballot does not go through the node's port. So it needs neither a certificate for the node's
 * host, nor a way to its published address.
 * @returns undefined if the owner has moved the key away, or has encrypted it.
 */
export async function ownBallot(node: RunningNode, dataDir: DataDir, api: ApiHandlers): Promise<OwnBallot | undefined> {
  const { keyFiles } = dataDir;
  const text = (await keyFiles?.readMemberKey("member0")) ?? (await keyFiles?.readText(NODE_FILES.recoveryKey));
  const der = text === undefined ? undefined : unlessThrown(InputError, () => readPrivateKey(text, "signing"));
  if (der === undefined) return undefined;
  return async (action) => {
    const ballot = signedBallot(node.serviceCertificate ?? "", pemEncode("PRIVATE KEY", der), action);
    const request = { method: "POST", path: "/governance/ballots", headers: {}, body: utf8(JSON.stringify(ballot)) };
    return (await api.handleRequest(request, new AbortController().signal)).status;
  };
}

/** @returns false if the time has passed, or the node stops, before the condition holds. */
export async function until(node: RunningNode, waitMs: number, holds: () => boolean): Promise<boolean> {
  const endMs = performance.now() + waitMs;
  while (!holds()) {
    if (performance.now() >= endMs || node.state().phase === "stopping") return false;
    await delay(PAUSE_MS);
  }
  return true;
}
