/**
 * The console's connections to a service. A console runs for days. So it follows the nodes, renews
 * a member's pass, and reads tokens and certificates again.
 */
import { type ConnectOptions, connect, type ProvingClient, type RecordsClient } from "@sealane/client";
import { errorCode, errorMessage } from "@sealane/wire";
import type { NetworkNode } from "@sealane/wire/api";
import { ConsoleError, type Explain, isRefusal, NO_RIGHT } from "./problems.js";

const READ_EVERY_MS = 10_000;
/** The pass is renewed after half of this time, which outlasts a wrong clock. */
const PASS_MS = 86_400_000;
/** A client accepts at most this many addresses. */
const URLS_MAX = 64;

export interface Credentials {
  /** PEM. */
  readonly serviceCertificate: string;
  /** The headers that prove who calls, such as `authorization`. */
  readonly headers?: Readonly<Record<string, string>>;
}

export interface LinkOptions extends Pick<ConnectOptions, "attested" | "clientCertificate" | "timeoutMs"> {
  /** The addresses of some nodes. The console finds the others. */
  readonly urls: readonly string[];
  /** An embedded ledger, which the console asks in the place of `urls`. You close it. */
  readonly ledger?: ProvingClient | undefined;
  /** The console calls it again from time to time, so that it learns of new tokens. */
  readonly credentials: () => Credentials | Promise<Credentials>;
  /** The headers of users among whom the page may choose. It begins as the first one. */
  readonly users?: Readonly<Record<string, Readonly<Record<string, string>>>> | undefined;
  /** Signs a member's pass that ends at `endMs`. It is called only if the service demands one. */
  readonly signPass?: ((serviceCertificate: string, endMs: number) => Promise<string>) | undefined;
  /** Puts an error into words for the page. Default: its message. */
  readonly explain?: Explain;
  readonly onWarning?: (text: string) => void;
}

/** The option `ledger` may be a client that lacks these verbs. */
export type LinkedClient = ProvingClient & Partial<Pick<RecordsClient, "events" | "report" | "log">>;

export class Link {
  readonly explain: Explain;
  readonly #options: LinkOptions;
  /** The trusted nodes, as a node has last listed them. */
  #learned: readonly string[] = [];
  /** By URL. The one for all nodes has the empty string. */
  readonly #clients = new Map<string, ProvingClient>();
  #pem = "";
  #headers: Readonly<Record<string, string>> = {};
  #pass: { readonly text: string; readonly renewAtMs: number } | undefined;
  #user: string | undefined;
  #readAtMs = 0;
  #reading: Promise<void> = Promise.resolve();
  #warning: string | undefined;
  #isClosed = false;

  private constructor(options: LinkOptions) {
    this.#options = options;
    [this.#user] = Object.keys(options.users ?? {});
    this.explain = options.explain ?? errorMessage;
  }

  /** @throws {ClientError} if no node accepts the credentials. */
  static async open(options: LinkOptions): Promise<Link> {
    const link = new Link(options);
    try {
      // Another of the users may lack the right to inspect.
      await link.#read({ needsPass: link.#user !== undefined && options.signPass !== undefined });
      // A token may ask for a PIN for each signature, so the key signs a pass only if it must.
      const { nodes } = await link.client.network().catch(async (error: unknown) => {
        if (options.signPass === undefined || !isRefusal(error)) throw error;
        await link.#read({ needsPass: true });
        return link.client.network();
      });
      link.learn(nodes);
    } catch (error) {
      if (errorCode(error) !== "forbidden") {
        link.close();
        throw error;
      }
      options.onWarning?.(NO_RIGHT);
    }
    return link;
  }

  /** The service certificate. */
  get pem(): string {
    return this.#pem;
  }

  get isFolder(): boolean {
    return this.#options.ledger !== undefined;
  }

  /** The addresses of all nodes that may answer. */
  get urls(): readonly string[] {
    if (this.isFolder) return ["embedded"];
    return [...new Set([...this.#options.urls, ...this.#learned])].slice(0, URLS_MAX);
  }

  /** The texts that prove who calls. */
  get secrets(): readonly string[] {
    return Object.values(this.#proofs()).map((text) => text.replace(/^Bearer /, ""));
  }

  get identity(): { readonly isMember: boolean; readonly choices: readonly string[]; readonly chosen: string | null } {
    const choices = Object.keys(this.#options.users ?? {});
    return { isMember: "member-pass" in this.#proofs(), choices, chosen: this.#user ?? null };
  }

  chooseUser(name: string): void {
    if (!this.identity.choices.includes(name)) throw new ConsoleError("bad-question", "the console has no such user");
    this.#user = name;
  }

  /** It asks any node that answers. */
  get client(): LinkedClient {
    return this.#connect("", { urls: this.urls, follow: true });
  }

  /** Returns a client that asks only this node. */
  nodeAt(url: string): ProvingClient {
    return this.#connect(url, { urls: [url] });
  }

  learn(nodes: readonly NetworkNode[]): void {
    this.#learned = nodes.filter(({ status }) => status === "trusted").map(({ apiAddress }) => `https://${apiAddress}`);
    const wanted = ["", ...this.urls];
    this.#disconnect((url) => !wanted.includes(url));
  }

  /** Reads the files again from time to time. If that fails, what they said before stays. */
  refresh(): Promise<void> {
    if (Date.now() - this.#readAtMs < READ_EVERY_MS) return this.#reading;
    this.#readAtMs = Number.POSITIVE_INFINITY; // a signature may take long, and one is enough
    this.#reading = this.#read().catch((error: unknown) => {
      this.#readAtMs = Date.now();
      const warning = `the console keeps its old credentials: ${this.explain(error).replace(/\.$/, "")}`;
      if (warning !== this.#warning) this.#options.onWarning?.(warning);
      this.#warning = warning;
    });
    return this.#reading;
  }

  close(): void {
    this.#isClosed = true;
    this.#disconnect(() => true);
  }

  async #read({ needsPass = false } = {}): Promise<void> {
    const { credentials, signPass } = this.#options;
    const { serviceCertificate: pem, headers = {} } = await credentials();
    const isNew = pem !== this.#pem;
    this.#headers = headers;
    // A pass names the key of the service.
    const isOutdated = this.#pass !== undefined && (isNew || this.#pass.renewAtMs < Date.now());
    if (signPass !== undefined && (needsPass || isOutdated)) {
      const text = await signPass(pem, Date.now() + PASS_MS);
      this.#pass = { text, renewAtMs: Date.now() + PASS_MS / 2 };
    }
    this.#pem = pem;
    if (isNew) this.#disconnect(() => true);
    this.#readAtMs = Date.now();
  }

  #proofs(): Readonly<Record<string, string>> {
    const ofUser = this.#user === undefined ? {} : this.#options.users?.[this.#user];
    return { ...this.#headers, ...ofUser, ...(this.#pass && { "member-pass": this.#pass.text }) };
  }

  #connect(name: string, options: Pick<ConnectOptions, "urls" | "follow">): ProvingClient {
    if (this.#isClosed) throw new ConsoleError("stopped", "the console has stopped");
    if (this.#options.ledger !== undefined) return this.#options.ledger;
    const client =
      this.#clients.get(name) ??
      connect({
        ...options,
        serviceCertificate: this.#pem,
        attested: this.#options.attested,
        clientCertificate: this.#options.clientCertificate,
        headers: () => this.#proofs(),
        timeoutMs: this.#options.timeoutMs,
      });
    this.#clients.set(name, client);
    return client;
  }

  #disconnect(isDone: (name: string) => boolean): void {
    for (const [name, client] of this.#clients) {
      if (!isDone(name)) continue;
      client.close();
      this.#clients.delete(name);
    }
  }
}
