/**
 * Collects the members' shares of the ledger secrets, while an attested node recovers its service.
 * A member checks the node's quote, and sends its share over TLS. So the host never sees a secret.
 */
import type { Quote } from "@sealane/attestation/policy";
import { spkiHash } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { LedgerError, type LedgerSecret } from "@sealane/ledger";
import { type RecoveryRecords, recoverSecrets } from "@sealane/ledger/recovery";
import { base64, fromBase64, type NodeId } from "@sealane/wire";
import {
  givenShareBytes,
  parseExactJson,
  parseGivenShare,
  type RecoveryState,
  type ShareAnswer,
} from "@sealane/wire/api";
import { RequestError } from "../../base/errors.js";
import { Deferred } from "../shared/deferred.js";
import { NodeError } from "../shared/errors.js";

interface Recovery {
  readonly id: NodeId;
  readonly quote: Quote;
  /** Whose ledger the node has. */
  readonly serviceId: string;
  readonly records: RecoveryRecords;
  /** By member id. A member's later share replaces its earlier one. */
  readonly shares: Map<string, Uint8Array>;
  readonly secrets: Deferred<readonly LedgerSecret[]>;
}

export class ShareDesk {
  #recovery: Recovery | undefined;

  /**
   * Waits until the shares open the ledger secrets. Members may take days.
   * @throws NodeError `aborted`, `fault` if the records of the ledger do not fit together.
   */
  async collect(
    of: Pick<Recovery, "id" | "quote" | "serviceId" | "records">,
    signal: AbortSignal,
  ): Promise<readonly LedgerSecret[]> {
    const recovery: Recovery = { ...of, shares: new Map(), secrets: new Deferred() };
    const abort = (): void => recovery.secrets.reject(new NodeError("aborted", "The node was stopped."));
    signal.addEventListener("abort", abort);
    if (signal.aborted) abort();
    this.#recovery = recovery;
    try {
      return await recovery.secrets.promise;
    } finally {
      this.#recovery = undefined;
      signal.removeEventListener("abort", abort);
      for (const share of recovery.shares.values()) suite.wipe(share);
    }
  }

  /** @throws RequestError `not-found`. */
  state(): RecoveryState {
    const { quote, serviceId, records } = this.#waiting();
    const shares = [...records.shares.encryptedShares];
    return {
      quoteInfo: quote,
      serviceId,
      shares: shares.map(([memberId, share]) => ({ memberId, encrypted: base64(share) })),
    };
  }

  /**
   * One wrong share spoils all others, so only members who have a share may send one.
   * @throws RequestError `not-found`, `forbidden`. Also WireError and CryptoError.
   */
  handleShare(body: Uint8Array): ShareAnswer {
    const { id, records, shares, secrets } = this.#waiting();
    const given = parseGivenShare(parseExactJson(body));
    const spki = fromBase64(given.publicKey);
    const share = fromBase64(given.share);
    const memberId = spkiHash(suite, spki);
    const isMember =
      records.shares.encryptedShares.has(memberId) &&
      suite.verify(suite.importPublicKey(spki), givenShareBytes(id, share), fromBase64(given.signature));
    if (!isMember) throw new RequestError("forbidden", "No member who has a share has signed this one for this node.");
    shares.set(memberId, share);
    try {
      secrets.resolve(recoverSecrets(suite, records, [...shares.values()]).secrets);
      return { given: shares.size, isEnough: true };
    } catch (cause) {
      if (!(cause instanceof LedgerError)) throw cause;
      if (cause.code === "bad-share") return { given: shares.size, isEnough: false };
      secrets.reject(new NodeError("fault", `The ledger cannot be opened: ${cause.message}. Check its files.`));
      throw new RequestError("conflict", "The ledger of this node is damaged. Recover the service from another one.");
    }
  }

  #waiting(): Recovery {
    if (this.#recovery === undefined) throw new RequestError("not-found", "This node does not wait for shares.");
    return this.#recovery;
  }
}
