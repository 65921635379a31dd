/** The ports of a node: one for other nodes, one for clients, and perhaps one for web pages. */
import { X509Certificate } from "node:crypto";
import { ENTRY_BYTES_MAX } from "@sealane/ledger/append";
import { type Frame, type FrameVerdict, TransportError } from "@sealane/transport";
import { BUFFER_BYTES_MAX, type TcpTransport, tcp } from "@sealane/transport/tcp";
import { errorMessage, formatAddress, type NodeId, parseAddress } from "@sealane/wire";
import type { QueueState } from "../base/vitals.js";
import { type ApiHandlers, ApiServer } from "./api/api-server.js";
import { connectionsForEach } from "./api/descriptors.js";
import { challengeOf } from "./api/http-forms.js";
import { WebPages } from "./api/web-pages.js";
import type { Whereabouts } from "./directory/node-record.js";
import { linkWatch } from "./link-watch.js";
import type { CertificateName } from "./running-node.js";
import { nowMs } from "./shared/clock.js";
import { NodeError } from "./shared/errors.js";
import { joinerIdentity, type Keyring, type TlsIdentity, tlsIdentity } from "./shared/keyring.js";
import { FREE_PORT } from "./shared/stand-ins.js";
import type { Site } from "./start/beginning.js";
import type { ListenOptions, WebOptions } from "./start/options.js";
import { readWebCertificate, watchWebCertificate } from "./web-certificate.js";

/** Requests that are not finished when a node stops have this many ms left. */
const STOP_GRACE_MS = 1_000;
/** A primary's window may end with the largest entry, and the link must not drop that one. */
const PEER_BYTES_MAX = BUFFER_BYTES_MAX + ENTRY_BYTES_MAX;

export interface PortHandlers extends ApiHandlers {
  readonly handleFrame: (frame: Frame) => FrameVerdict;
  readonly handlePeerDown: (peer: NodeId) => void;
}

export interface PortOptions {
  readonly node: ListenOptions;
  readonly api: ListenOptions;
  /** A node that has none yet takes no clients. */
  readonly keyring: Keyring | undefined;
  /** Members reach the node before it has a keyring. It shows a certificate of its own. */
  readonly awaitsShares?: boolean;
}

type Setup = Pick<Site, "settings" | "keys" | "problems" | "dataDir">;

/** What a node needs of its ports. An embedded node has none. */
export interface NodePorts
  extends Pick<
    Ports,
    "whereabouts" | "webAddress" | "certificateEnds" | "queues" | "setPeer" | "setCertificate" | "close"
  > {
  readonly transport: Pick<TcpTransport, "send">;
}

export class Ports {
  readonly transport: TcpTransport;
  readonly whereabouts: Whereabouts;
  readonly #setup: Setup;
  readonly #closing = new AbortController();
  readonly #api: ApiServer;
  readonly #web: ApiServer | undefined;
  readonly webAddress: string | undefined;
  readonly certificateEnds = new Map<CertificateName, number>();

  private constructor(setup: Setup, at: PortOptions, transport: TcpTransport, api: ApiServer, web?: ApiServer) {
    const { web: pages, standIns } = setup.settings;
    this.#setup = setup;
    this.#web = web;
    this.webAddress = pages && web && formatAddress({ host: pages.host, port: web.port });
    if (pages !== undefined) watchWebCertificate(pages, () => void this.#renewWeb(pages), this.#closing.signal);
    this.transport = transport;
    this.#api = api;
    standIns?.add(at.node, transport.address.port);
    standIns?.add(at.api, api.port);
    const [node, nodeAddress] = addressesOf(at.node, standIns ? at.node.port : transport.address.port);
    const [listening, apiAddress] = addressesOf(at.api, standIns ? at.api.port : api.port);
    this.whereabouts = { nodeId: setup.keys.id, node, nodeAddress, api: listening, apiAddress };
  }

  /** @throws NodeError `address-in-use`, `bad-address`, `bad-certificate`. */
  static async open(setup: Setup, at: PortOptions, handlers: PortHandlers): Promise<Ports> {
    const { keys, problems } = setup;
    const { suite, web, app, standIns } = setup.settings;
    const listen = standIns ? { node: FREE_PORT, api: FREE_PORT } : at;
    const webIdentity = web && (await readWebCertificate(web, hostDirOf(setup)));
    const pages = new WebPages(web?.origins ?? [], app.headers);
    const onError = (error: unknown): void => problems.failed("handle a message of another node", error);
    const links = {
      onFrame: handlers.handleFrame,
      onError,
      onPeerDown: handlers.handlePeerDown,
      onLink: linkWatch(problems),
    };
    const { host, port } = listen.node;
    const transport = await tcp({
      self: keys.id,
      listen: { host, port },
      bufferBytesMax: PEER_BYTES_MAX,
      ...links,
    }).catch((cause: unknown) => {
      if (!(cause instanceof TransportError)) throw cause;
      const code = cause.code === "address-in-use" ? "address-in-use" : "bad-address";
      throw new NodeError(code, cause.message, { cause });
    });
    let api: ApiServer | undefined;
    try {
      const waiting = () => (at.awaitsShares ? joinerIdentity(suite, keys, at.api.host) : undefined);
      const identity = at.keyring === undefined ? waiting() : identityOf(setup, at.keyring);
      const connectionsMax = connectionsForEach(web === undefined ? 1 : 2);
      const common = { connectionsMax, challenge: challengeOf(app), problems };
      api = await ApiServer.listen({ ...listen.api, ...common }, identity, handlers);
      const webApi = web && (await ApiServer.listen({ ...web, ...common, pages }, undefined, handlers));
      const ports = new Ports(setup, at, transport, api, webApi);
      if (webIdentity !== undefined) ports.#setWebCertificate(webIdentity);
      return ports;
    } catch (cause) {
      await api?.close(0);
      await transport.close();
      throw cause;
    }
  }

  /** Says where another node listens. Without an address, this node forgets it. */
  setPeer(id: NodeId, address: string | undefined): void {
    const standIn = address === undefined ? undefined : this.#setup.settings.standIns?.of(parseAddress(address));
    this.transport.setPeer(id, standIn === undefined ? address : formatAddress(standIn));
  }

  /** Shows these certificates to clients from now on. */
  setCertificate(keyring: Keyring): void {
    const { service, certificate } = keyring;
    this.certificateEnds.set("service", endOf(service.certificate)).set("node", endOf(certificate));
    this.#api.setIdentity(identityOf(this.#setup, keyring));
  }

  /** Uses the new certificate for web pages, or keeps the one before. */
  async #renewWeb(web: WebOptions): Promise<void> {
    let problem: string | undefined;
    try {
      this.#setWebCertificate(await readWebCertificate(web, hostDirOf(this.#setup)));
    } catch (error) {
      problem = errorMessage(error);
    }
    this.#setup.settings.observer?.({ type: "web-certificate", problem, atMs: nowMs() });
  }

  #setWebCertificate(identity: TlsIdentity): void {
    this.#web?.setIdentity(identity);
    this.certificateEnds.set("web", endOf(identity.certificate));
  }

  /** The connections of clients and of web pages, and the longest of the queues to other nodes. */
  get queues(): readonly QueueState[] {
    const toPeers = this.transport.peers().map(({ bufferedBytes }) => bufferedBytes);
    return [
      ...this.#api.queues,
      ...(this.#web?.queues ?? []).map((queue) => ({ ...queue, name: `web_${queue.name}` })),
      { name: "peer_bytes", length: Math.max(0, ...toPeers), limit: PEER_BYTES_MAX },
    ];
  }

  async close(): Promise<void> {
    this.#closing.abort();
    await Promise.all([this.#api.close(STOP_GRACE_MS), this.#web?.close(STOP_GRACE_MS), this.transport.close()]);
  }
}

/** A client with a setting knows only a fingerprint, so the chain has the service certificates. */
function identityOf({ settings, keys }: Setup, keyring: Keyring): TlsIdentity {
  const { certificate, service, introduction, introducer = keyring.formerServices?.at(-1) } = keyring;
  const change = introduction === undefined ? [] : [introduction, ...(introducer === undefined ? [] : [introducer])];
  return tlsIdentity(settings.suite, keys, certificate, ...change, service.certificate);
}

/** @param certificate - DER, or the first one of a PEM file. @returns ms since 1970. */
function endOf(certificate: Uint8Array | string): number {
  return Date.parse(new X509Certificate(certificate).validTo);
}

/** @returns where a port listens, and the `host:port` at which others reach it. */
function addressesOf({ host, published }: ListenOptions, port: number): [{ host: string; port: number }, string] {
  return [{ host, port }, published ?? formatAddress({ host, port })];
}

function hostDirOf({ settings, dataDir }: Setup): string | undefined {
  return settings.isProtected ? dataDir.path : undefined;
}
