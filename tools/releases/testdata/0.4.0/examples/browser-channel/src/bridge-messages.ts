/** The messages between the page and the Node process, apart from the frames of the channel. */
import { fromBase64, NodeId } from "@sealane/wire";
import type { EndEvent } from "./channel-end.js";
import type { Endorsement } from "./identity.js";

/** The page sends its public key here, and gets a certificate. */
export const ENDORSEMENTS_PATH = "/endorsements";
/**
 * The path of the WebSocket. The query `?node=` contains the page's node id. Binary messages are
 * frames. Text messages are JSON: `BridgeReport` from the process, `BridgeCommand` from the page.
 */
export const CHANNEL_PATH = "/channel";

export interface EndorsementRequest {
  /** SubjectPublicKeyInfo, base64. */
  readonly publicKey: string;
}

export interface EndorsementAnswer {
  /** DER, base64. */
  readonly certificate: string;
  readonly serviceCertificate: string;
  readonly peer: string;
}

/** The process reports what happens at its end. */
export type BridgeReport = EndEvent;

/** Tells the process to send a ping. */
export interface BridgeCommand {
  readonly ping: string;
}

/** @throws {Error} when the value is not an `EndorsementAnswer`. */
export function parseEndorsement(answer: unknown): Endorsement {
  return {
    certificate: fromBase64(textField(answer, "certificate")),
    serviceCertificate: fromBase64(textField(answer, "serviceCertificate")),
    peer: NodeId.parse(textField(answer, "peer")),
  };
}

/** @throws {Error} when the field is missing or not a string. */
export function textField(value: unknown, name: string): string {
  const field: unknown = typeof value === "object" && value !== null ? Reflect.get(value, name) : undefined;
  if (typeof field !== "string") throw new Error(`the field ${name} is not a string`);
  return field;
}
