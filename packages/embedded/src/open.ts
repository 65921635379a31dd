/** Opens a folder, and returns the client for it. */

import { readFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import type {
  ApplicationClient,
  ConnectOptions,
  NamedCaller,
  ProofRequest,
  ProvingClient,
  ReceiptOptions,
  Subject,
  VerifiedProof,
  VerifiedReceipt,
} from "@sealane/client";
import { ServiceClient, TIMEOUT_MS_DEFAULT } from "@sealane/client/platform";
import type { App, NodeEvent } from "@sealane/node";
import { Access } from "./access.js";
import { type CheckpointOptions, Checkpoints } from "./checkpoints.js";
import { untilMigrated } from "./migrated.js";
import { headersFor } from "./naming.js";

export interface OpenOptions extends Pick<ConnectOptions, "numbers" | "timeoutMs" | "headers" | "gather"> {
  /**
   * From `defineApp`. All processes on a folder need the same one. Default: JSON records by key.
   */
  readonly app?: App | undefined;
  /** Names the caller of each call that names none itself. A proof calls it the program's word. */
  readonly as?: NamedCaller | undefined;
  /** Gets time stamps or signatures of witnesses for the ledger, and puts them into proofs. */
  readonly checkpoints?: CheckpointOptions | undefined;
  /** Hears what the node does while this process holds the folder, such as why a handler failed. */
  readonly observer?: ((event: NodeEvent) => void) | undefined;
  /**
   * For tools. They work with the application of any holder, and hand the folder over to a program
   * that needs it. Without `app`, such a tool can read maps and prove, but call no endpoints.
   */
  readonly visit?: boolean | undefined;
}

/** The client that `connect` returns, but you can wait for its `close`. */
export type Embedded<Client> = Omit<Client, "close" | "serviceCertificate"> &
  AsyncDisposable & {
    /** An auditor needs it. It is also the file `service.pem` in the folder. */
    readonly serviceCertificate: string;
    /** Ends open calls with `aborted`. Resolves when other processes can have the folder. */
    close(): Promise<void>;
  };

const NAMES = ["app", "as", "checkpoints", "observer", "visit", "numbers", "timeoutMs", "headers", "gather"];

/**
 * Opens the ledger in a folder. If the folder has no ledger, this creates one. Several processes of
 * one machine may open it at the same time.
 * @throws an error with the `code` `other-app`, `not-embedded`, `migration-failed` or `timeout`, or
 * that of a node which cannot start.
 * @example
 * const ledger = await open("./ledger", { as: "ada" });
 * await ledger.put("invoice-1", { total: 900 });
 * const { proof } = await ledger.proof("invoice-1");
 * await ledger.close();
 */
export function open<A extends App>(
  folder: string | URL,
  options: OpenOptions & { readonly app: A },
): Promise<Embedded<ApplicationClient<A>>>;
export function open(folder: string | URL, options?: OpenOptions): Promise<Embedded<ProvingClient>>;
export async function open(folder: string | URL, options: OpenOptions = {}): Promise<Embedded<ProvingClient>> {
  const unknown = Object.keys(options).find((name) => !NAMES.includes(name));
  if (unknown !== undefined) throw new TypeError(`open has no option "${unknown}". It has ${NAMES.join(", ")}`);
  const given = folder instanceof URL ? fileURLToPath(folder) : folder;
  if (typeof given !== "string" || given === "") throw new TypeError("open needs the path of a folder");
  if (/^~(\/|$)/.test(given)) throw new TypeError("only a shell knows what ~ means. Use `homedir` of node:os");
  const { app, as, checkpoints, observer, visit = false, headers, ...rest } = options;
  if (app !== undefined && !Array.isArray(app?.routes)) throw new TypeError('"app" must come from `defineApp`');
  const path = resolve(given);
  const access = new Access({ folder: path, app, isVisitor: visit, observer });
  const named = as === undefined ? undefined : headersFor(as);
  const settings = { ...rest, urls: [], headers: named ? () => ({ ...headers?.(), ...named }) : headers };
  const client = new FolderClient(settings, access);
  try {
    client.checkpoints = checkpoints && (await Checkpoints.begin(path, checkpoints));
    await access.open(options.timeoutMs ?? TIMEOUT_MS_DEFAULT);
    if (app !== undefined) await untilMigrated(client, app);
    await client.readCertificate();
    client.checkpoints?.start();
  } catch (cause) {
    client.checkpoints = undefined;
    await client.close().catch(() => {}); // The first error says why.
    throw cause;
  }
  return client;
}

class FolderClient extends ServiceClient implements Embedded<ProvingClient> {
  declare serviceCertificate: string;
  checkpoints: Checkpoints | undefined;
  readonly #access: Access;
  #closing: Promise<void> | undefined;

  constructor(options: ConnectOptions, access: Access) {
    super(options, access);
    this.#access = access;
  }

  /** The folder always has the current one, also after the service has got a new key. */
  async readCertificate(): Promise<void> {
    this.serviceCertificate = await readFile(join(this.#access.folder.path, "service.pem"), "utf8");
  }

  override async receipt(txId: string, options?: ReceiptOptions): Promise<VerifiedReceipt> {
    await this.readCertificate();
    return super.receipt(txId, options);
  }

  override async proof(subject: Subject, options?: ProofRequest): Promise<VerifiedProof> {
    await this.readCertificate();
    const plain = await super.proof(subject, options);
    const { serviceCertificate = this.serviceCertificate, crypto } = options ?? {};
    return this.checkpoints === undefined ? plain : this.checkpoints.addTo(plain, { serviceCertificate, crypto });
  }

  // This client also has a folder to give up, which takes time.
  // oxlint-disable-next-line typescript/no-misused-promises
  override close(): Promise<void> {
    super.close();
    this.#closing ??= this.#access.release().then(() => this.checkpoints?.close());
    return this.#closing;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}
