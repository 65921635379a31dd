/**
 * Makes handshake messages from the specification, without the code under test. Each part can be
 * wrong on purpose.
 */
import type { CryptoSuite, KeyPair } from "@sealane/crypto";
import { nativeSuite } from "@sealane/crypto/native";
import { concatBytes, utf8 } from "@sealane/wire";
import {
  type ChannelInitFields,
  type ChannelResponseFields,
  encodeFinalUnsigned,
  encodeInitUnsigned,
  encodeResponseUnsigned,
} from "@sealane/wire/channel";
import { other, type Side, type World } from "./harness.js";

export interface Forgery {
  readonly suite?: CryptoSuite;
  /** Who signs. By default the sender. */
  readonly signer?: KeyPair;
  /** What is signed in front of the hash. */
  readonly label?: string;
  /** The version of a final. By default that of its response. */
  readonly version?: number;
}

/** Signs the label ‖ SHA-384(bytes before ‖ unsigned). */
export function sign(
  unsigned: Uint8Array,
  before: Uint8Array,
  label: string,
  signer: KeyPair,
  suite = nativeSuite,
): Uint8Array {
  const message = concatBytes(utf8(label), suite.sha384(before, unsigned));
  return concatBytes(unsigned, suite.sign(signer.privateKey, message));
}

export function forgeInit(
  world: World,
  from: Side,
  fields: Partial<ChannelInitFields> = {},
  forgery: Forgery = {},
): Uint8Array {
  const { suite = nativeSuite, signer = world[from].keyPair, label = "sealane/channel/2/init\0" } = forgery;
  const unsigned = encodeInitUnsigned({
    initiator: world[from].id,
    responder: world[other(from)].id,
    nonce: suite.randomBytes(32),
    share: suite.generateKeyPair("P-384").publicKey.point,
    certificate: world[from].certificate,
    ...fields,
  });
  return sign(unsigned, new Uint8Array(0), label, signer, suite);
}

export function forgeResponse(
  world: World,
  from: Side,
  init: Uint8Array,
  fields: Partial<ChannelResponseFields> = {},
  forgery: Forgery & { readonly signedInit?: Uint8Array } = {},
): Uint8Array {
  const { suite = nativeSuite, signer = world[from].keyPair } = forgery;
  const { label = `sealane/channel/${fields.kemKey === undefined ? 2 : 3}/response\0` } = forgery;
  const unsigned = encodeResponseUnsigned({
    handshakeId: suite.sha384(init).subarray(0, 8),
    nonce: suite.randomBytes(32),
    share: suite.generateKeyPair("P-384").publicKey.point,
    certificate: world[from].certificate,
    ...fields,
  });
  return sign(unsigned, forgery.signedInit ?? init, label, signer, suite);
}

export function forgeFinal(
  world: World,
  from: Side,
  init: Uint8Array,
  response: Uint8Array,
  forgery: Forgery = {},
): Uint8Array {
  const { suite = nativeSuite, signer = world[from].keyPair, version = response[8] } = forgery;
  const { label = `sealane/channel/${version}/final\0` } = forgery;
  // Any bytes of this length are a ciphertext.
  const unsigned = encodeFinalUnsigned(
    suite.sha384(init).subarray(0, 8),
    version === 3 ? suite.randomBytes(1568) : undefined,
  );
  return sign(unsigned, concatBytes(init, response), label, signer, suite);
}
