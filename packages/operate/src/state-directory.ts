/**
 * The directory of a witness or of a log's publisher: its key, and what it has signed
 * (docs/spec/witnesses.md §9). A key without its memory would sign a second history. So the key is
 * written last, and is never used or made without the other file.
 */

import { createHash, randomBytes } from "node:crypto";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { nodeDisk, unlessMissing, writeAtomically } from "@sealane/ledger/files";
import { ownerProblem } from "@sealane/ledger/files/internal";
import { isLockName, isOfKind } from "@sealane/ledger/names/internal";
import {
  createSigner,
  formatSigner,
  type KeyRole,
  type NoteSigner,
  parseSigner,
  WitnessError,
} from "@sealane/ledger/witness";
import { type HeldDirectory, holdDirectory } from "@sealane/node/lock";
import { errorCode, fieldsOf } from "@sealane/wire";
import { isStrayFile } from "@sealane/wire/internal";
import { OperateError } from "./errors.js";

const VERSION = 1;
const NAME_OPTIONS = { log: "origin", witness: "name" } as const;

export class StateDirectory<State> {
  readonly signer: NoteSigner;
  readonly #file: string;
  readonly #held: HeldDirectory;
  #state: State | undefined;

  private constructor(signer: NoteSigner, file: string, held: HeldDirectory, state: State | undefined) {
    this.signer = signer;
    this.#file = file;
    this.#held = held;
    this.#state = state;
  }

  /**
   * @param name - Needed only the first time.
   * @throws {OperateError} if the directory is in use, damaged, or somebody else's.
   */
  static async open<State>(path: string, role: KeyRole, name: string | undefined): Promise<StateDirectory<State>> {
    const keyName = `${role}.private.key`;
    const stateName = `${role}.json`;
    const keyFile = join(path, keyName);
    const stateFile = join(path, stateName);
    const problem = await ownerProblem(path);
    if (problem !== undefined) throw new OperateError("bad-state", problem, { option: "stateDir" });
    const names = (await readdir(path).catch(unlessMissing)) ?? [];
    if (!names.includes(keyName)) {
      // The lock, a crash or a new volume leaves these in a directory that still counts as empty.
      const isLeftOver = (each: string): boolean => isLockName(each) || isOfKind(each, "draft") || isStrayFile(each);
      const other = names.find((each) => each !== stateName && !isLeftOver(each));
      if (other !== undefined)
        throw new OperateError(
          "bad-state",
          `"${path}" has "${other}", but no key of a ${role}. Choose an empty directory`,
          { option: "stateDir" },
        );
      if (!names.includes(stateName)) newSigner(role, name); // A wrong name leaves nothing behind.
    }
    await nodeDisk.makeDirectory(path, 0o700);
    const held = await holdDirectory(path).catch((cause: unknown) => {
      if (errorCode(cause) !== "data-dir-in-use") throw cause;
      throw new OperateError("in-use", `another process already runs in "${path}". Stop it first`, { cause });
    });
    try {
      const [key, stored] = await Promise.all(
        [keyFile, stateFile].map((file) => readFile(file, "utf8").catch(unlessMissing)),
      );
      const state = stored === undefined ? undefined : decode<State>(stored, stateFile);
      const again = `or begin again with an empty directory and a new ${NAME_OPTIONS[role]}`;
      if (key !== undefined && stored === undefined)
        throw new OperateError(
          "bad-state",
          `"${stateFile}" is missing, so the key could sign a second history. Put it back, ${again}`,
        );
      if (key === undefined && state !== undefined)
        throw new OperateError("bad-state", `"${keyFile}" is missing. Put it back, ${again}`);
      const signer = key === undefined ? newSigner(role, name) : storedSigner(role, key, keyFile);
      if (name !== undefined && name !== signer.key.name)
        throw new OperateError(
          "bad-state",
          `"${path}" belongs to ${signer.key.name}. Another name needs an empty directory`,
          { option: NAME_OPTIONS[role] },
        );
      if (key === undefined) {
        await writeAtomically(stateFile, encode(null));
        await writeAtomically(keyFile, `${formatSigner(signer)}\n`, { mode: 0o600 });
      }
      return new StateDirectory(signer, stateFile, held, state);
    } catch (error) {
      await held.release();
      throw error;
    }
  }

  /** Undefined until the first `save`. */
  get state(): State | undefined {
    return this.#state;
  }

  /** The state is durable when this returns. Calls must not overlap. */
  async save(state: State): Promise<void> {
    await this.#held.check();
    await writeAtomically(this.#file, encode(state));
    this.#state = state;
  }

  close(): Promise<void> {
    return this.#held.release();
  }
}

/** Gives a directory the key of a log whose published checkpoint says what the key has signed. */
export async function putLogKeyBack(path: string, key: string): Promise<void> {
  await writeAtomically(join(path, "log.json"), encode(null));
  await writeAtomically(join(path, "log.private.key"), key, { mode: 0o600 });
}

function newSigner(role: KeyRole, name: string | undefined): NoteSigner {
  const option = NAME_OPTIONS[role];
  if (name === undefined) throw new OperateError("bad-option", `a new ${role} needs a name`, { option });
  try {
    return createSigner(role, name, new Uint8Array(randomBytes(32)));
  } catch (cause) {
    if (!(cause instanceof WitnessError)) throw cause;
    throw new OperateError("bad-option", cause.message, { option, cause });
  }
}

function storedSigner(role: KeyRole, text: string, file: string): NoteSigner {
  try {
    return parseSigner(role, text.trim());
  } catch (cause) {
    throw new OperateError("bad-state", `"${file}" is damaged. Put a copy of it back`, { cause });
  }
}

function encode(state: unknown): string {
  return `${JSON.stringify({ version: VERSION, state, sha256: digestOf(state) })}\n`;
}

function decode<State>(text: string, file: string): State | undefined {
  const damaged = (cause?: unknown) =>
    new OperateError("bad-state", `"${file}" is damaged. Begin again with an empty directory and a new name`, {
      cause,
    });
  let read: Readonly<Record<string, unknown>>;
  try {
    read = fieldsOf(JSON.parse(text));
  } catch (cause) {
    throw damaged(cause);
  }
  if (Number(read.version) > VERSION)
    throw new OperateError("bad-state", `"${file}" is from a later release of Sealane. Use that one`);
  // The digest shows that `encode` has written this, so the state has its type.
  if (read.version !== VERSION || read.state === undefined || read.sha256 !== digestOf(read.state)) throw damaged();
  return (read.state as State | null) ?? undefined;
}

function digestOf(state: unknown): string {
  return createHash("sha256").update(JSON.stringify(state)).digest("hex");
}
