/**
 * The console's connections to a service. A console runs for days. So it follows the nodes, renews
 * a member's pass, and reads tokens and certificates again.
 */
import { type Client, type ConnectOptions, connect } from "@sealane/client";
import type { NetworkNode } from "@sealane/wire/api";
import { CliError, errorCode } from "../cli-error.js";
import { URL_DEFAULT } from "../commands/service-options.js";
import { clientCertificateOf, headersOf, isShutOut, NO_PROOF, type ServiceOptions } from "../connection.js";
import { signedPass } from "../governance/pass.js";
import { nativeSuite, readCertificate } from "../inputs.js";
import { sentenceOf } from "../sentence.js";
import { NO_RIGHT } from "./problems.js";

const READ_EVERY_MS = 10_000;
/** The pass is renewed after half of this time, which outlasts a wrong clock. */
const PASS_MS = 86_400_000;
/** A client accepts at most this many addresses. */
const URLS_MAX = 64;

export class Link {
  readonly #options: ServiceOptions;
  readonly #warn: (line: string) => void;
  readonly #given: readonly string[];
  /** The trusted nodes, as a node has last listed them. */
  #learned: readonly string[] = [];
  /** By URL. The one for all nodes has the empty string. */
  readonly #clients = new Map<string, Client>();
  readonly #clientCertificate: ConnectOptions["clientCertificate"];
  #pem = "";
  #headers: Readonly<Record<string, string>> = {};
  #pass: { readonly text: string; readonly renewAtMs: number } | undefined;
  #readAtMs = 0;
  #reading: Promise<void> = Promise.resolve();
  #warning: string | undefined;
  #isClosed = false;

  private constructor(
    options: ServiceOptions,
    clientCertificate: ConnectOptions["clientCertificate"],
    warn: (line: string) => void,
  ) {
    this.#options = options;
    this.#clientCertificate = clientCertificate;
    this.#warn = warn;
    this.#given = options.url ?? [URL_DEFAULT];
  }

  /** @throws {CliError} for wrong flags or files, and `ClientError` if no node accepts them. */
  static async open(options: ServiceOptions, warn: (line: string) => void): Promise<Link> {
    const link = new Link(options, await clientCertificateOf(options), warn);
    try {
      await link.#read();
      // A token may ask for a PIN for each signature, so the key signs a pass only if it must.
      const canSign = options.memberKey !== undefined || options.signWith !== undefined;
      if (canSign && (await isShutOut(link.client))) await link.#read({ needsPass: true });
      link.learn((await link.client.network()).nodes);
    } catch (cause) {
      if (errorCode(cause) !== "forbidden") {
        link.close();
        const hasProof = link.#clientCertificate !== undefined || link.secrets.length > 0;
        throw !hasProof && errorCode(cause) === "unauthenticated" ? new CliError(NO_PROOF, { cause }) : cause;
      }
      warn(NO_RIGHT);
    }
    return link;
  }

  /** The service certificate. */
  get pem(): string {
    return this.#pem;
  }

  /** The addresses of all nodes that may answer. */
  get urls(): readonly string[] {
    return [...new Set([...this.#given, ...this.#learned])].slice(0, URLS_MAX);
  }

  /** The texts that prove who calls. */
  get secrets(): readonly string[] {
    return Object.values(this.#proofs()).map((text) => text.replace(/^Bearer /, ""));
  }

  /** It asks any node that answers. */
  get client(): Client {
    return this.#connect("", { urls: this.urls, follow: true });
  }

  /** Returns a client that asks only this node. */
  nodeAt(url: string): Client {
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
      const warning = `the console keeps its old credentials: ${sentenceOf(error).replace(/\.$/, "")}`;
      if (warning !== this.#warning) this.#warn(warning);
      this.#warning = warning;
    });
    return this.#reading;
  }

  close(): void {
    this.#isClosed = true;
    this.#disconnect(() => true);
  }

  async #read({ needsPass = false } = {}): Promise<void> {
    const options = this.#options;
    const { pem, certificate } = await readCertificate(nativeSuite, options.serviceCert, "the service certificate");
    const isNew = pem !== this.#pem;
    this.#headers = await headersOf(options);
    // A pass names the key of the service.
    if (needsPass || (this.#pass !== undefined && (isNew || this.#pass.renewAtMs < Date.now()))) {
      const text = await signedPass(options, certificate, Date.now() + PASS_MS);
      this.#pass = { text, renewAtMs: Date.now() + PASS_MS / 2 };
    }
    this.#pem = pem;
    if (isNew) this.#disconnect(() => true);
    this.#readAtMs = Date.now();
  }

  #proofs(): Readonly<Record<string, string>> {
    return { ...this.#headers, ...(this.#pass && { "member-pass": this.#pass.text }) };
  }

  #connect(name: string, options: Pick<ConnectOptions, "urls" | "follow">): Client {
    if (this.#isClosed) throw new CliError("the console has stopped");
    const client =
      this.#clients.get(name) ??
      connect({
        ...options,
        serviceCertificate: this.#pem,
        attested: this.#options.demand,
        clientCertificate: this.#clientCertificate,
        headers: () => this.#proofs(),
        timeoutMs: this.#options.timeout,
        numbers: "exact",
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
