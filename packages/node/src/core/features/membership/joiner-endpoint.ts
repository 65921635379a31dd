/**
 * Answers the nodes that ask to join (docs/spec/ledger.md §12).
 *
 * A node that may join receives the service's private key and ledger secrets. So only a node that
 * the consortium trusts gets this answer, and only if it proves in TLS that it holds the trusted
 * key. Once the node has joined, nobody gets this answer again: a node key that is stolen later
 * must not reveal the secrets.
 */

import { pemEncode } from "@sealane/crypto";
import { base64, equalBytes, fromBase64, type NodeId, type Seqno, seqno, utf8 } from "@sealane/wire";
import { type JoinRequest, type JoinResponse, parseExactJson, parseJoinRequest } from "@sealane/wire/api";
import { parseJoinerApp } from "@sealane/wire/internal";
import type { RoutedRequest } from "../../../app/accept.js";
import { conflict, RequestError } from "../../../base/errors.js";
import { type Answer, guard, jsonAnswer } from "../../../base/request.js";
import { SINGLE, serviceFormats } from "../../../base/tables.js";
import type { Handler, WaitingClient } from "../../feature.js";
import type { NodeParts } from "../../requests/node-parts.js";
import { nodeCurves } from "../../state/identity.js";
import { endorsedCertificates, nodeInfos } from "../../state/tables.js";
import { assertMayAsk, shownNodes } from "./node-records.js";
import type { WaitingJoiners } from "./waiting-joiners.js";

/**
 * At most this many joiners wait for a read from files, because each read may bring a large entry.
 * Further ones are answered without that check. If such a node cannot be served after all, it joins
 * again with a newer snapshot. If they were refused instead, strangers could keep joiners out.
 */
const READS_MAX = 16;

export function joinerEndpoint(parts: NodeParts, waiting: WaitingJoiners): Handler {
  const { config, outputs, machine, log, entryReads, callers, execution, features } = parts;
  let reading = 0;

  /**
   * @throws RequestError `forbidden` when the client does not prove that it holds the joiner's key,
   * or when the service does not allow the curve of that key. Also WireError, CertificateError and
   * CryptoError.
   */
  function run(input: RoutedRequest, { remoteAddress, answer }: WaitingClient, nowMs: number): void {
    const request = parseJoinRequest(parseExactJson(input.body));
    const id = provenId(request, input.callerCertificate);
    requireFormats(input.query.formats);
    whenChecked(
      request.startupSeqno ?? seqno(0),
      (canServe, atMs) => guard(answer, () => answer(answerTo(id, request, { remoteAddress, input }, canServe, atMs))),
      nowMs,
    );
  }

  /**
   * @param known - The newest formats that the joiner knows. Only release 0.1.0 does not say it.
   */
  function requireFormats(known: string | undefined): void {
    if (known === undefined) {
      throw conflict(
        "The joining node runs Sealane 0.1.0, which cannot work together with later releases. " +
          "Stop all nodes that run it, upgrade them, and start them again.",
      );
    }
    const needs = log.store.read("latest").map(serviceFormats).get(SINGLE);
    if (needs === undefined || Number(known) >= needs.formats) return;
    throw conflict(
      `This service uses formats ${needs.formats}, which the release of Sealane on the joining node does not know. ` +
        `Install Sealane ${needs.release} or later there, and start the node again.`,
    );
  }

  function provenId({ publicKey }: JoinRequest, certificate: Uint8Array | undefined): NodeId {
    const caller = certificate === undefined ? undefined : callers.of(certificate);
    if (caller === undefined || !equalBytes(caller.publicKey.spki, fromBase64(publicKey))) {
      throw new RequestError(
        "forbidden",
        "The client certificate is not for the key in this request. Send the request with a certificate for that key.",
      );
    }
    const curves = nodeCurves(log.service.keyPair.publicKey.curve);
    if (curves.includes(caller.publicKey.curve)) return caller.id;
    throw new RequestError(
      "forbidden",
      `This service does not accept node keys on ${caller.publicKey.curve}. Use a key on ${curves.join(" or ")}.`,
    );
  }

  /**
   * Finds out whether this node can send the joiner all entries after its snapshot. This node may
   * itself have started from a snapshot, or its oldest files may have been archived. If it can read
   * the first of those entries, there or at another node, it can read them all.
   * @param startupSeqno - The seqno of the joiner's snapshot; 0 without one.
   * @param then - Called once, now or when the host has read the entry.
   */
  function whenChecked(startupSeqno: Seqno, then: (canServe: boolean, nowMs: number) => void, nowMs: number): void {
    const first = seqno(startupSeqno + 1);
    const isInMemory = first > log.replica.lastSeqno || log.state.entryAt(first) !== undefined;
    if (isInMemory || reading >= READS_MAX) {
      then(true, nowMs);
      return;
    }
    reading += 1;
    entryReads.read({ from: first, through: first, bytesMax: 1 }, (entries, readMs) => {
      reading -= 1;
      then(entries.length > 0, readMs);
    });
  }

  /**
   * Any node can let a trusted joiner in. It sends other joiners to the primary, which remembers
   * them until members decide.
   * @throws RequestError `conflict` when the joiner was removed or has joined already;
   * `startup-seqno-old` when this node cannot serve it; `no-quorum` when no primary is known; and
   * those of the features' checks.
   */
  function answerTo(
    id: NodeId,
    request: JoinRequest,
    { remoteAddress, input }: { readonly remoteAddress: string | undefined; readonly input: RoutedRequest },
    canServe: boolean,
    nowMs: number,
  ): Answer {
    const { target, query } = input;
    const { admit } = features();
    const latest = log.store.read("latest");
    const admission = admissionOf(id);
    // A backup that is behind may not know yet what the members allow.
    if (admission !== undefined || log.standing.role === "primary") {
      const sender = {
        remoteAddress,
        isExpected: admission !== undefined || waiting.isReserved(id),
        release: query.release,
        app: query.app === undefined ? undefined : parseJoinerApp(parseExactJson(utf8(query.app))),
      };
      admit.checkRequest(latest, id, request, sender, machine.timeOfDay(nowMs));
    }
    if (admission !== undefined) {
      if (!canServe) throw tooOld(request);
      return jsonAnswer(200, admission);
    }
    if (log.standing.role !== "primary") {
      const primary = log.state.nodes.find((node) => node.id === log.replica.primary);
      if (primary === undefined) {
        throw new RequestError("no-quorum", "This node knows no primary that could take the request. Ask again.");
      }
      return jsonAnswer(308, {}, `https://${primary.apiAddress}${target.slice("POST ".length)}`);
    }
    // Where snapshots are only for nodes on record, a joiner gets one when a member has signed.
    const getsSnapshots = typeof execution.fitness.inspectRule(latest) !== "function" || latest.map(nodeInfos).has(id);
    if (!canServe && getsSnapshots) throw tooOld(request);
    assertMayAsk(latest, id, request, admit, log.state.nodes);
    const { apiAddress } = request;
    if (waiting.add(id, request, remoteAddress, nowMs)) outputs.observe?.({ type: "joiner", id, apiAddress });
    return jsonAnswer(200, { status: "pending", nodeId: id } satisfies JoinResponse);
  }

  /**
   * Makes the answer that lets a node in, or undefined when the node is not trusted yet.
   *
   * The entry that trusts the node must be signed, but need not be committed. With one node and one
   * joiner it can commit only after the joiner takes part, because both configurations count
   * (docs/spec/consensus.md §10.1).
   */
  function admissionOf(id: NodeId): JoinResponse | undefined {
    const { replica, state, store, service } = log;
    const latest = store.read("latest");
    const info = latest.map(nodeInfos).get(id);
    if (info?.status !== "Trusted") return undefined;
    if (info.joined) {
      throw conflict("This node has joined already. Start it with its own directory, or join with a new directory.");
    }
    const trustedIn = latest.map(nodeInfos).versionOf(id);
    const certificate = latest.map(endorsedCertificates).get(id);
    if (trustedIn === undefined || certificate === undefined) return undefined;
    if (trustedIn.seqno > replica.lastCommittableSeqno) return undefined;
    return {
      status: "trusted",
      nodeId: id,
      network: {
        serviceCertificate: pemEncode("CERTIFICATE", service.certificate),
        servicePrivateKey: pemEncode("PRIVATE KEY", config.suite.exportPrivateKey(service.keyPair.privateKey)),
        endorsedCertificate: certificate,
        // The joiner's snapshot may be newer than the entry that brought a secret, so the joiner
        // gets all secrets that cannot be rolled back. It learns later ones from the ledger.
        ledgerSecrets: state.secrets.kept
          .filter(({ from }) => from <= Math.max(trustedIn.seqno, replica.commitSeqno + 1))
          .map(({ from, key }) => ({ from, key: base64(key) })),
        nodes: shownNodes(state.nodes),
        trustSeqno: trustedIn.seqno,
        view: replica.view,
      },
    };
  }

  return { type: "later", parameters: ["formats", "release", "app"], run };
}

function tooOld({ startupSeqno = seqno(0) }: JoinRequest): RequestError {
  const what = startupSeqno === 0 ? "the first entry of the ledger" : `entry ${startupSeqno + 1}`;
  return new RequestError(
    "startup-seqno-old",
    `This node no longer holds ${what}. Join with a newer snapshot, which GET /node/snapshot returns.`,
  );
}
