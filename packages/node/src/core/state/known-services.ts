/**
 * The service's identity as the log has it. Members can give the service a new key while it runs
 * (docs/spec/node.md §2.6). The entry that does so holds the new key, wrapped for each node. So the
 * state of the maps always tells the current key, also after a rollback or a restart.
 */

import { parseCertificate, pemDecode, spkiHash } from "@sealane/crypto";
import type { Reader } from "@sealane/kv";
import { formatTxId, fromBase64 } from "@sealane/wire";
import { BoundedMap } from "../../base/bounded-map.js";
import { SINGLE } from "../../base/tables.js";
import type { LogConfig } from "./config.js";
import type { ServiceKeys } from "./identity.js";
import { serviceInfo, serviceRotation } from "./tables.js";

/** The committed identity, and one or two that may still be rolled back. */
const KNOWN_MAX = 4;

/** Until the next change of its key, a service still helps those who know only the last one. */
export interface PreviousService {
  /** DER. */
  readonly serviceCertificate: Uint8Array;
  /** This node's certificate from that identity, DER. */
  readonly certificate: Uint8Array;
  /** The nodes that were trusted at the change. The others never knew that identity. */
  readonly nodes: readonly string[];
}

export interface CurrentService extends ServiceKeys {
  /** Undefined if the key was never changed, or if this node joined later. */
  readonly previous: PreviousService | undefined;
  /** The service certificate, signed with the previous key, DER. Undefined if there was none. */
  readonly introduction?: Uint8Array | undefined;
  /** The certificate of the key that has signed the introduction, DER. */
  readonly introducer?: Uint8Array | undefined;
}

export class KnownServices {
  readonly #config: Pick<LogConfig, "suite" | "id" | "encryption" | "service">;
  readonly #given: CurrentService;
  /**
   * The identities by the transactions that wrote them. Each commit and each key exchange needs
   * one, and reading a record takes 100 µs.
   */
  readonly #known = new BoundedMap<string, CurrentService>(KNOWN_MAX);

  constructor(config: Pick<LogConfig, "suite" | "id" | "encryption" | "service">) {
    this.#config = config;
    this.#given = { ...config.service, previous: undefined };
  }

  /**
   * @returns the identity that this node was given, while the log has none, or one from before this
   * node joined.
   */
  in(reader: Reader): CurrentService {
    const txId = reader.map(serviceInfo).versionOf(SINGLE);
    if (txId === undefined) return this.#given;
    const key = formatTxId(txId);
    const known = this.#known.get(key) ?? this.#read(reader);
    this.#known.set(key, known);
    return known;
  }

  #read(reader: Reader): CurrentService {
    const { suite, id, encryption } = this.#config;
    const certificate = pemDecode("CERTIFICATE", reader.map(serviceInfo).get(SINGLE)?.cert ?? "");
    const serviceId = spkiHash(suite, parseCertificate(suite, certificate).publicKey.spki);
    const rotation = reader.map(serviceRotation).get(SINGLE);
    const own = rotation?.certificates[id];
    const previous = rotation &&
      own && {
        serviceCertificate: pemDecode("CERTIFICATE", rotation.previous),
        certificate: pemDecode("CERTIFICATE", own),
        nodes: Object.keys(rotation.certificates),
      };
    const introduction = rotation && pemDecode("CERTIFICATE", rotation.introduction);
    const introducer = rotation && pemDecode("CERTIFICATE", rotation.previous);
    const shown = { certificate, previous: previous || undefined, introduction, introducer };
    if (serviceId === this.#given.id) return { ...this.#given, ...shown };
    const wrapped = rotation?.keys[id];
    const key = wrapped && encryption?.wrapping.unwrap(encryption.privateKey, fromBase64(wrapped));
    if (!key) return this.#given;
    try {
      return { id: serviceId, keyPair: suite.importPrivateKey(key), ...shown };
    } finally {
      suite.wipe(key);
    }
  }
}
