/**
 * Collects the members' shares of the ledger secrets, while an attested node recovers its service.
 * A member checks the node's quote, and sends its share over TLS. So the host never sees a secret.
 */
import type { Quote } from "@sealane/attestation/policy";
import { spkiHash } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { LedgerError, type LedgerSecret } from "@sealane/ledger";
import { recoverSecrets, type VerifiedRecovery } from "@sealane/ledger/recovery";
import { base64, fromBase64, hex, type NodeId } from "@sealane/wire";
import {
  givenShareBytes,
  parseExactJson,
  parseGivenShare,
  type RecoveryLedger,
  type RecoveryRoot,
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
  readonly ledger: Pick<VerifiedRecovery, "records" | "signatureFrom"> & { readonly summary: RecoveryLedger };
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
    of: Pick<Recovery, "id" | "quote" | "serviceId" | "ledger">,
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
    const { quote, serviceId, ledger } = this.#waiting();
    const shares = [...ledger.records.shares.encryptedShares];
    return {
      quoteInfo: quote,
      serviceId,
      shares: shares.map(([memberId, share]) => ({ memberId, encrypted: base64(share) })),
    };
  }

  /** @throws RequestError `not-found`. */
  ledger(): RecoveryLedger {
    return this.#waiting().ledger.summary;
  }

  /**
   * Lets a member find her receipt in the ledger. The receipt itself stays with her.
   * @throws RequestError `not-found`, `malformed`.
   */
  root(path: string): RecoveryRoot {
    const { ledger } = this.#waiting();
    const [, from] = /\/([1-9]\d{0,14})$/.exec(path) ?? [];
    if (from === undefined) throw new RequestError("malformed", "This path must end with a seqno, and has no query.");
    const found = ledger.signatureFrom(Number(from));
    return { signature: found === undefined ? null : { seqno: found.seqno, root: hex(found.root) } };
  }

  /**
   * One wrong share spoils all others, so only members who have a share may send one.
   * @throws RequestError `not-found`, `forbidden`. Also WireError and CryptoError.
   */
  handleShare(body: Uint8Array): ShareAnswer {
    const { id, ledger, shares, secrets } = this.#waiting();
    const { records } = ledger;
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
