/** The ports of a node: one for other nodes, one for clients, and perhaps one for web pages. */
import { X509Certificate } from "node:crypto";
import { type Frame, type FrameVerdict, TransportError } from "@sealane/transport";
import { BUFFER_BYTES_MAX, type TcpTransport, tcp } from "@sealane/transport/tcp";
import { formatAddress } from "@sealane/wire";
import type { QueueState } from "../base/vitals.js";
import { type ApiHandlers, ApiServer } from "./api/api-server.js";
import { connectionsForEach } from "./api/descriptors.js";
import { challengeOf } from "./api/http-forms.js";
import { WebPages } from "./api/web-pages.js";
import type { Whereabouts } from "./directory/node-record.js";
import { linkWatch } from "./link-watch.js";
import type { ListenOptions, NodeSetup } from "./node-setup.js";
import type { CertificateName } from "./running-node.js";
import { NodeError } from "./shared/errors.js";
import { joinerIdentity, type Membership, type TlsIdentity, tlsIdentity } from "./shared/membership.js";
import { Problems } from "./shared/problems.js";
import { readWebCertificate } from "./web-certificate.js";

/** Requests that are not finished when a node stops have this many ms left. */
const STOP_GRACE_MS = 1_000;

export interface PortHandlers extends ApiHandlers {
  readonly handleFrame: (frame: Frame) => FrameVerdict;
}

export class Ports {
  readonly transport: TcpTransport;
  readonly whereabouts: Whereabouts;
  readonly #setup: NodeSetup;
  readonly #api: ApiServer;
  readonly #web: ApiServer | undefined;
  readonly webAddress: string | undefined;
  readonly certificateEnds = new Map<CertificateName, number>();

  private constructor(setup: NodeSetup, transport: TcpTransport, api: ApiServer, web: ApiServer | undefined) {
    this.#setup = setup;
    this.#web = web;
    this.webAddress = setup.web && web && formatAddress({ host: setup.web.host, port: web.port });
    this.transport = transport;
    this.#api = api;
    const [node, nodeAddress] = addressesOf(setup.node, transport.address.port);
    const [listening, apiAddress] = addressesOf(setup.api, api.port);
    this.whereabouts = { nodeId: setup.keys.id, node, nodeAddress, api: listening, apiAddress };
  }

  /** @throws NodeError `address-in-use`, `bad-address`, `bad-certificate`. */
  static async open(setup: NodeSetup, handlers: PortHandlers): Promise<Ports> {
    const { suite, keys, certificate, introduction, web, app } = setup;
    const webIdentity = web && (await readWebCertificate(web));
    const pages = new WebPages(web?.origins ?? [], app.headers);
    const onLink = linkWatch(new Problems(setup.observer));
    const transport = await tcp({ self: keys.id, listen: setup.node, onFrame: handlers.handleFrame, onLink }).catch(
      (cause: unknown) => {
        if (!(cause instanceof TransportError)) throw cause;
        const code = cause.code === "address-in-use" ? "address-in-use" : "bad-address";
        throw new NodeError(code, cause.message, { cause });
      },
    );
    let api: ApiServer | undefined;
    try {
      const waiting = () => (setup.oldClients ? joinerIdentity(suite, keys, setup.api.host) : undefined);
      const identity =
        certificate === undefined ? waiting() : tlsIdentity(suite, keys, ...chainOf(certificate, introduction));
      const connectionsMax = connectionsForEach(web === undefined ? 1 : 2);
      const common = { connectionsMax, challenge: challengeOf(app), problems: new Problems(setup.observer) };
      api = await ApiServer.listen({ ...setup.api, ...common }, identity, handlers);
      const webApi = web && (await ApiServer.listen({ ...web, ...common, pages }, undefined, handlers));
      const ports = new Ports(setup, transport, api, webApi);
      if (webIdentity !== undefined) ports.setWebCertificate(webIdentity);
      return ports;
    } catch (cause) {
      await api?.close(0);
      await transport.close();
      throw cause;
    }
  }

  /**
   * Shows these certificates to clients from now on.
   * @param introduction - See `Membership`.
   */
  setCertificate({ service, certificate, introduction }: Membership): void {
    this.certificateEnds.set("service", endOf(service.certificate)).set("node", endOf(certificate));
    this.#api.setIdentity(tlsIdentity(this.#setup.suite, this.#setup.keys, ...chainOf(certificate, introduction)));
  }

  /** Shows web pages this certificate from now on. */
  setWebCertificate(identity: TlsIdentity): void {
    this.#web?.setIdentity(identity);
    this.certificateEnds.set("web", endOf(identity.certificate));
  }

  /** The connections of clients and of web pages, and the longest of the queues to other nodes. */
  get queues(): readonly QueueState[] {
    const toPeers = this.transport.peers().map(({ bufferedBytes }) => bufferedBytes);
    return [
      ...this.#api.queues,
      ...(this.#web?.queues ?? []).map((queue) => ({ ...queue, name: `web_${queue.name}` })),
      { name: "peer_bytes", length: Math.max(0, ...toPeers), limit: BUFFER_BYTES_MAX },
    ];
  }

  async close(): Promise<void> {
    await Promise.all([this.#api.close(STOP_GRACE_MS), this.#web?.close(STOP_GRACE_MS), this.transport.close()]);
  }
}

function chainOf(certificate: Uint8Array, introduction: Uint8Array | undefined): readonly Uint8Array[] {
  return introduction === undefined ? [certificate] : [certificate, introduction];
}

/** @param certificate - DER, or the first one of a PEM file. @returns ms since 1970. */
function endOf(certificate: Uint8Array | string): number {
  return Date.parse(new X509Certificate(certificate).validTo);
}

/** @returns where a port listens, and the `host:port` at which others reach it. */
function addressesOf({ host, published }: ListenOptions, port: number): [{ host: string; port: number }, string] {
  return [{ host, port }, published ?? formatAddress({ host, port })];
}
