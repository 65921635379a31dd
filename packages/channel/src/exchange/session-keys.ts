/** Turns the secrets of an exchange into the keys of both directions, and wipes those secrets. */
import type { KeyPair, PublicKey } from "@sealane/crypto";
import { concatBytes } from "@sealane/wire";
import type { ChannelVersion } from "../output.js";
import type { Party } from "../party.js";
import { ReceiveKey } from "../records/receive-key.js";
import { RECORD_FORMAT, type RecordFormat } from "../records/record-format.js";
import type { SessionKeys } from "../records/record-layer.js";
import { SendKey } from "../records/send-key.js";
import { deriveKeys } from "./key-schedule.js";

/** How a version turns a shared secret into keys. */
export interface Keying {
  readonly version: ChannelVersion;
  readonly derive: typeof deriveKeys;
  readonly format: RecordFormat;
}

export const KEYING_V2: Keying = { version: 2, derive: deriveKeys, format: RECORD_FORMAT };
const KEYING_V3: Keying = { ...KEYING_V2, version: 3 };

/** Returns the secret of the curve, and wipes the ephemeral key. */
export function curveSecretOf({ suite }: Party, { privateKey }: KeyPair, share: PublicKey): Uint8Array {
  const secret = suite.agree(privateKey, share);
  suite.wipe(privateKey);
  return secret;
}

/** @param salt - What the version's key schedule takes besides the shared secret. */
export function sessionKeys(
  { suite, self, peer }: Party,
  { version, derive, format }: Keying,
  sharedSecret: Uint8Array,
  salt: Uint8Array,
  handshakeId: string,
): SessionKeys {
  const { send, receive } = derive(suite, sharedSecret, salt, { self: self.id, peer, version });
  return {
    isHybrid: version === 3,
    send: new SendKey(suite, format, send),
    receive: new ReceiveKey(suite, format, receive, handshakeId),
  };
}

/** The keys of version 3. They stay secret as long as one of the two halves does. */
export function hybridKeys(
  party: Party,
  halves: readonly [curveSecret: Uint8Array, kemSecret: Uint8Array],
  transcript: Uint8Array,
  handshakeId: string,
): SessionKeys {
  const joined = concatBytes(...halves);
  for (const half of halves) party.suite.wipe(half);
  return sessionKeys(party, KEYING_V3, joined, transcript, handshakeId);
}
