/**
 * Keeps a handle with the ledger that it has opened. Each new connection could lead to another one,
 * because a script or a deployment may remove the folder, or put something else in its place.
 */
import type { Socket as Link, SocketHandlers } from "@sealane/client/platform";
import { readFolder } from "@sealane/node/embedded";
import { errorCode, fieldsOf } from "@sealane/wire";
import { parseJson } from "@sealane/wire/api";
import { decodeNodeMessage, encodeClientMessage } from "@sealane/wire/session";
import { FolderError } from "./errors.js";

const ADVICE = "Put it back, or call `open` again to use what is there now";

export class SameLedger {
  readonly folder: string;
  /** It stays when the service gets a new key. A restored ledger has another one. */
  #nodeId: string | undefined;

  constructor(folder: string) {
    this.folder = folder;
  }

  get isKnown(): boolean {
    return this.#nodeId !== undefined;
  }

  /**
   * The first call takes note of the ledger.
   * @throws {FolderError} `no-ledger`.
   */
  async requireFiles(): Promise<void> {
    const found = await readFolder(this.folder).catch((error: unknown) => {
      if (errorCode(error) !== "data-dir-empty") throw error;
    });
    if (found === undefined) throw this.#gone("was removed");
    this.#nodeId ??= found.nodeId;
    if (found.nodeId !== this.#nodeId) throw this.#gone("was replaced by another one");
  }

  /**
   * A copy has the same keys, so only its entries show that it is older.
   * @param connect - Opens a session of its own for the question.
   * @returns false if the session has ended, or the node has no final answer yet.
   * @throws {FolderError} `no-ledger`.
   */
  async requireTransaction(
    txId: string,
    connect: (handlers: SocketHandlers) => Promise<Link | undefined>,
    signal: AbortSignal,
  ): Promise<boolean> {
    let settle = (_?: Uint8Array): void => {};
    const answered = new Promise<Uint8Array | undefined>((resolve) => {
      settle = resolve;
    });
    const giveUp = (): void => settle();
    const link = await connect({ opened() {}, received: (bytes) => settle(bytes), closed: giveUp });
    if (link === undefined) return false;
    signal.addEventListener("abort", giveUp);
    const call = { id: 1, method: "GET", path: `/tx/${txId}`, headers: {}, body: new Uint8Array() };
    link.send(encodeClientMessage({ type: "calls", calls: [call] }));
    const message = signal.aborted ? undefined : await answered;
    signal.removeEventListener("abort", giveUp);
    link.close();
    const [reply] = message === undefined ? [] : decodeNodeMessage(message);
    if (reply?.status !== 200) return false;
    const { status } = fieldsOf(parseJson(reply.body));
    if (status === "committed" || status === "pending") return status === "committed";
    throw this.#gone(`was replaced by an older copy, which lacks the confirmed transaction ${txId}`);
  }

  #gone(what: string): FolderError {
    return new FolderError("no-ledger", `the ledger in ${this.folder} ${what}. ${ADVICE}`);
  }
}
