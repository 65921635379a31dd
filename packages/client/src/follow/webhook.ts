/**
 * Posts changes to a webhook, in order and at least once (docs/spec/following.md §3). Headers and
 * signatures follow Standard Webhooks 1.0.0, with symmetric keys.
 */
import { createHash, createHmac } from "node:crypto";
import { fromBase64 } from "@sealane/wire";
import { writeJson } from "@sealane/wire/api";
import { ANY } from "@sealane/wire/internal";
import { malformed } from "../errors.js";
import { refuseUnknown } from "../known-options.js";
import { type CursorStore, cursorFile, type StoppableStore } from "./cursor-file.js";
import { type AnyClient, Follower, type FollowOptions, OF_A_FOLLOWER } from "./follower.js";
import type { FollowedTransaction } from "./source.js";
import { DeliveryError, reasonOf, type Target, type Within } from "./target.js";

const KEY_BYTES_MIN = 24;
const KEY_BYTES_MAX = 64;
const GONE = 410;
const STORE = "the store of the cursor";

export interface WebhookOptions extends FollowOptions {
  /** Errors never show it, because it may contain a secret. */
  readonly url: string;
  /**
   * `whsec_` and the base64 of 24 to 64 random bytes. While you change the secret, give the old and
   * the new one. Each message then has both signatures.
   */
  readonly secret: string | readonly string[];
  /** The path of a file, or a store of yours. Each follower needs its own. */
  readonly cursor: string | CursorStore;
}

/**
 * Posts each committed transaction, and the next one only after a status of 2xx. A message can come
 * again, and then has the same `webhook-id`.
 * @throws {ContradictionError} if the service has lost entries that the follower had seen.
 * @throws {DeliveryError} or {ClientError} when trying again cannot help, or after `retryForMs`.
 * @example
 * await followToWebhook(client, { serviceCertificate, url, secret, cursor: "webhook.cursor", signal });
 */
export async function followToWebhook(client: AnyClient, options: WebhookOptions): Promise<void> {
  refuseUnknown("followToWebhook", options, { url: ANY, secret: ANY, cursor: ANY, ...OF_A_FOLLOWER });
  const follower = new Follower(client, options);
  const webhook = new Webhook(options, follower.within);
  await follower.run(webhook);
  await webhook.awaitSave({ mustFinish: true });
}

class Webhook implements Target {
  readonly isAtomic = false;
  readonly #url: URL;
  readonly #keys: readonly Uint8Array[];
  readonly #store: StoppableStore;
  readonly #within: Within;
  /** The end of the last save, which may come after its time limit. It never rejects. */
  #saved: Promise<unknown> = Promise.resolve();

  constructor({ url, secret, cursor }: WebhookOptions, within: Within) {
    const parsed = URL.canParse(url) ? new URL(url) : undefined;
    if (parsed === undefined || !/^https?:$/.test(parsed.protocol) || parsed.username + parsed.password !== "")
      throw malformed('"url" begins with https:// or http://, and has no user or password');
    this.#store = storeOf(cursor);
    const [first, ...others] = [secret].flat();
    this.#url = parsed;
    this.#keys = [first, ...others].map(keyOf);
    this.#within = within;
  }

  async open(): Promise<string | undefined> {
    await this.awaitSave({ mustFinish: false });
    return (await this.#within(STORE, () => this.#store.load())) ?? undefined;
  }

  /** A late save could overwrite a newer cursor, of this follower or of the next one. */
  async awaitSave(options: { readonly mustFinish: boolean }): Promise<void> {
    await this.#within(STORE, () => this.#saved, options);
  }

  async deliver(transactions: readonly FollowedTransaction[], cursor: string): Promise<boolean> {
    for (const each of transactions) await this.#within("the webhook", (signal) => this.#post(each, signal));
    await this.#within(STORE, (signal) => this.#save(cursor, signal), { mustFinish: true });
    return true;
  }

  #save(cursor: string, signal: AbortSignal): Promise<unknown> {
    const saving = this.#store.save(cursor, signal);
    this.#saved = Promise.allSettled([saving]);
    return saving;
  }

  async #post(transaction: FollowedTransaction, signal: AbortSignal): Promise<void> {
    const { txId, time, caller, writes, removes, before, stored } = transaction;
    const bodyWith = (mark: object): string =>
      writeJson({ type: "sealane.changes", timestamp: time, data: { txId, caller, writes, removes, stored, ...mark } });
    const unmarked = bodyWith({});
    const body = before === undefined ? unmarked : bodyWith({ before });
    // A transaction's id alone could repeat: in another service, or with another endpoint. A
    // migration between two attempts adds `before`, which must not change the id.
    const id = `msg_${createHash("sha256").update(unmarked).digest("hex").slice(0, 32)}`;
    const timestamp = `${Math.floor(Date.now() / 1_000)}`;
    const signed = `${id}.${timestamp}.${body}`;
    const headers = {
      "content-type": "application/json",
      "webhook-id": id,
      "webhook-timestamp": timestamp,
      "webhook-signature": this.#keys
        .map((key) => `v1,${createHmac("sha256", key).update(signed).digest("base64")}`)
        .join(" "),
    };
    const response = await fetch(this.#url, { method: "POST", headers, body, signal, redirect: "manual" }).catch(
      (error: unknown) => {
        throw new DeliveryError("unreachable", `there is no connection to the webhook${reasonOf(error)}`, {
          retryable: true,
        });
      },
    );
    response.body?.cancel().catch(() => {}); // only the status counts
    if (response.ok) return;
    throw new DeliveryError("refused", `the webhook has answered ${txId} with the status ${response.status}`, {
      retryable: response.status !== GONE,
      retryAfterMs: retryAfterMsOf(response.headers.get("retry-after") ?? ""),
    });
  }
}

function storeOf(cursor: string | CursorStore): StoppableStore {
  if (typeof cursor === "string" && cursor !== "") return cursorFile(cursor);
  if (typeof cursor === "string" || typeof cursor?.load !== "function" || typeof cursor.save !== "function")
    throw malformed('"cursor" is the path of a file, or has the methods `load` and `save`');
  return { load: () => cursor.load(), save: (text) => cursor.save(text) };
}

function keyOf(secret: string | undefined): Uint8Array {
  try {
    const key = fromBase64((secret ?? "").trim().replace(/^whsec_/, ""));
    if (key.length >= KEY_BYTES_MIN && key.length <= KEY_BYTES_MAX) return key;
  } catch {
    // That error could quote the secret.
  }
  const form = `whsec_ and the base64 of ${KEY_BYTES_MIN} to ${KEY_BYTES_MAX} bytes`;
  throw malformed(`"secret" is ${form}. Make one with: echo whsec_$(openssl rand -base64 32)`);
}

/** RFC 9110 §10.2.3 allows seconds or a date. */
function retryAfterMsOf(header: string): number {
  return (/^\d+$/.test(header) ? Number(header) * 1_000 : Date.parse(header) - Date.now()) || 0;
}
