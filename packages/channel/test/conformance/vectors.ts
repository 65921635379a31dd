/**
 * Reads the recorded exchanges of existing CCF nodes from `vectors/channel-v1.json`, which is
 * beside the repository. The file describes its own form under `_about`.
 */

import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { SHARED } from "@sealane/test-support/shared";

export type SideName = "A" | "B";

export interface Message {
  readonly id: string;
  readonly by: string;
  readonly from_id: string;
  readonly msg_type: number;
  /** The frame header before the payload. Only some cases have it. */
  readonly frame_header?: string;
  readonly payload: string;
  readonly decoded: { readonly kind: string };
}

export interface After {
  readonly status: string;
  readonly send_nonce_next: number;
  readonly recv_nonce_last: number;
  readonly salt: string | null;
  readonly own_ephemeral_private: string | null;
  readonly shared_secret: string | null;
  readonly send_key: string | null;
  readonly recv_key: string | null;
}

export interface Event {
  readonly op: "send" | "deliver" | "close" | "wait";
  readonly at?: SideName;
  readonly note?: string;
  readonly ms?: number;
  readonly msg_type?: number;
  readonly aad?: string;
  readonly plain?: string;
  readonly wire?: string;
  readonly crafted?: Message;
  readonly host_appended?: string;
  readonly aad_size?: number;
  readonly remaining_after_header?: number;
  readonly plaintext?: string;
  readonly result?: "true" | "false" | "threw";
  readonly emitted?: readonly Message[];
  readonly after?: After | "unchanged";
}

export interface ChannelOf {
  readonly identity: string;
  readonly self_id: string;
  readonly peer_id: string;
  readonly message_limit?: number;
}

export interface Case {
  readonly name: string;
  readonly category: "accept" | "reject" | "lenient" | "weakness";
  readonly message_limit: number;
  readonly min_gap_ms: number;
  readonly channels: Readonly<Record<SideName, ChannelOf>>;
  readonly events: readonly Event[];
  readonly observed?: { readonly truncations_tried?: number };
}

export interface Identity {
  readonly node_id: string;
  readonly private_key_pem: string;
  readonly certificate_pem: string;
}

export interface Vectors {
  readonly identities: Readonly<Record<string, Identity>>;
  readonly cases: readonly Case[];
}

/** Returns the path of the file, which may be missing. */
export function vectorsFile(): string {
  return path.join(SHARED, "vectors", "channel-v1.json");
}

/** Returns undefined if the file is missing. */
export function readVectors(): Vectors | undefined {
  const file = vectorsFile();
  if (!existsSync(file)) return undefined;
  return JSON.parse(readFileSync(file, "utf8")) as Vectors; // the form its "_about" describes
}

export function identityOf(vectors: Vectors, name: string): Identity {
  const identity = vectors.identities[name];
  if (identity === undefined) throw new Error(`no identity ${name}`);
  return identity;
}
