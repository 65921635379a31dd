/** Connects through a proxy or with a client certificate. The global `fetch` can do neither. */
import { errorCode } from "@sealane/wire";
import { Agent, type Dispatcher, fetch, Pool, ProxyAgent } from "undici";
import { proxyFor } from "./proxy.js";

/** A proxy would take these names for its own machine. */
const THIS_MACHINE = ["localhost", "127.0.0.1", "[::1]"];

/** Both parts are PEM. */
export interface ClientIdentity {
  readonly certificate: string;
  readonly privateKey: string;
}

export interface Sending {
  readonly method?: "POST";
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string | Uint8Array<ArrayBuffer>;
  readonly redirect?: "manual";
}

/** Holds the connections of one request. A redirect may lead to a host with another proxy. */
export class Route {
  readonly #agent = new Agent({ factory: (origin) => this.#connect(new URL(origin)) });
  /** It ends the sockets that are still connecting, which `destroy` of undici would leave open. */
  readonly #closing = new AbortController();
  readonly #identity: ClientIdentity | undefined;
  #proxy: URL | undefined;

  constructor(identity: ClientIdentity | undefined) {
    this.#identity = identity;
  }

  /** Names the last proxy without its password, or is empty. */
  get through(): string {
    return this.#proxy === undefined ? "" : ` through the proxy ${this.#proxy.host}`;
  }

  fetch(url: string, init: Sending & { readonly signal: AbortSignal }) {
    init.signal.addEventListener("abort", () => this.#closing.abort(init.signal.reason));
    return fetch(url, { ...init, signal: this.#closing.signal, dispatcher: this.#agent });
  }

  async close(): Promise<void> {
    await this.#agent.destroy();
    this.#closing.abort();
  }

  #connect({ hostname, origin }: URL): Dispatcher {
    const socket = { signal: this.#closing.signal, keepAlive: true };
    const tls = {
      ...socket,
      ...(this.#identity && { cert: this.#identity.certificate, key: this.#identity.privateKey }),
    };
    this.#proxy = THIS_MACHINE.includes(hostname) ? undefined : proxyFor(origin);
    if (this.#proxy === undefined) return new Pool(origin, { connect: tls });
    // If the proxy hangs up on a request for a tunnel, undici would ask again without a pause.
    const clientFactory = (proxy: URL, options: object) =>
      new Pool(proxy, options).on("disconnect", (_, __, error) => {
        if (errorCode(error) === "UND_ERR_SOCKET")
          this.#closing.abort(new Error("the proxy has closed the connection"));
      });
    // Many authorities use plain HTTP, and most proxies open tunnels only to port 443.
    return new ProxyAgent({
      uri: this.#proxy.href,
      proxyTunnel: false,
      requestTls: tls,
      proxyTls: socket,
      clientFactory,
    });
  }
}
