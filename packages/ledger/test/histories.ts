/** Ledgers that begin alike and then differ, with their receipts. */
import { pemEncode, type ServiceIdentity, spkiHash } from "@sealane/crypto";
import { suiteCrypto } from "@sealane/verify/parts";
import { seqno } from "@sealane/wire";
import { memorySource } from "../src/chunks/ledger-source.js";
import type { DecodedEntry } from "../src/entry/decode-entry.js";
import { openLedger } from "../src/files/node-ledger.js";
import { Ledger } from "../src/log/ledger.js";
import { receiptOf } from "../src/prove/build-receipt.js";
import { makeConsistencyReceipt } from "../src/prove/vouch.js";
import { MemoryDisk } from "../src/testing/memory-disk.js";
import { at, createNode, createService, decode, genesis, put, secrets, serviceSigner, suite, V2 } from "./fixture.js";

export const crypto = suiteCrypto(suite);

export function identity() {
  const service = createService("test service", "P-256");
  const { spki: key } = service.keyPair.publicKey;
  const serviceCertificate = pemEncode("CERTIFICATE", service.certificate);
  return { service, key, id: spkiHash(suite, key), node: createNode(service), trust: { crypto, serviceCertificate } };
}

export class History {
  readonly entries: DecodedEntry[] = [];
  readonly #ledger: Ledger;
  readonly #signer: ReturnType<typeof identity>;

  /** @param start - The first entries, from another history. */
  constructor(signer: ReturnType<typeof identity>, start: readonly DecodedEntry[] = []) {
    const { node, trust } = signer;
    this.#signer = signer;
    this.#ledger = new Ledger({ suite, secrets, nodeCertificate: () => node.certificatePem });
    for (const entry of start) this.#ledger.appendReplicated(entry);
    this.entries.push(...start);
    if (start.length > 0) return;
    const writeSet = genesis({ node, cert: trust.serviceCertificate });
    this.entries.push(decode(this.#ledger.append({ view: V2, writeSet })));
  }

  /** Appends a write and its signature for each value. */
  write(...values: readonly string[]): this {
    for (const value of values) {
      this.entries.push(decode(this.#ledger.append({ view: V2, writeSet: put("key", value) })));
      this.entries.push(decode(this.#ledger.appendSignature({ view: V2, ...this.#signer.node })));
      this.#ledger.compact(seqno(this.entries.length));
    }
    return this;
  }

  receipts(number: number, serviceEndorsements: readonly string[] = []) {
    const options = { suite, secrets, service: serviceSigner(this.#signer.service), serviceEndorsements };
    const {
      json,
      cose = new Uint8Array(),
      root,
    } = receiptOf(at(this.entries, number - 1), this.#cover(number), options);
    return { json: JSON.stringify(json), cose, root };
  }

  consistency(from: number, to = this.entries.length, by: ServiceIdentity = this.#signer.service): Uint8Array {
    const steps = makeConsistencyReceipt(suite, serviceSigner(by), from, to);
    for (let step = steps.next(); ;) {
      if (step.done === true) return step.value;
      const { signature } = this.#cover(step.value);
      if (signature === undefined) throw new Error("only a signature covers");
      step = steps.next(signature);
    }
  }

  async source(length = this.entries.length) {
    const disk = new MemoryDisk();
    const { storage } = await openLedger("dir", { disk });
    storage.append(this.entries.slice(0, length));
    await storage.close();
    return memorySource(disk.contents());
  }

  #cover(number: number): DecodedEntry {
    return at(
      this.entries.filter((entry) => entry.isSignature && entry.seqno >= number),
      0,
    );
  }
}
