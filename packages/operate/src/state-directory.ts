/**
 * The directory of a witness or of a log's publisher: its key, and what it has signed
 * (docs/spec/witnesses.md §9). A key without its memory would sign a second history. So the key is
 * written last, and is never used or made without the other file.
 */
import { createHash, randomBytes } from "node:crypto";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { nodeDisk, unlessMissing, writeAtomically } from "@sealane/ledger/files";
import {
  createSigner,
  formatSigner,
  type KeyRole,
  type NoteSigner,
  parseSigner,
  WitnessError,
} from "@sealane/ledger/witness";
import { type HeldDirectory, holdDirectory } from "@sealane/node/lock";
import { CliError, EXIT_USAGE, errorCode } from "../cli-error.js";

const VERSION = 1;
const NAME_FLAGS = { log: "--origin", witness: "--name" } as const;
/** What the lock, a crash or a new volume leaves in a directory that still counts as empty. */
const LEFT_OVER = /^(occupant$|lock\.|part-|lost\+found$)/;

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
   * @throws {CliError} if the directory is in use, damaged, or somebody else's.
   */
  static async open<State>(path: string, role: KeyRole, name: string | undefined): Promise<StateDirectory<State>> {
    const [keyName, stateName] = [`${role}.private.key`, `${role}.json`];
    const [keyFile, stateFile] = [join(path, keyName), join(path, stateName)];
    const names = (await readdir(path).catch(unlessMissing)) ?? [];
    if (!names.includes(keyName)) {
      const other = names.find((each) => each !== stateName && !LEFT_OVER.test(each));
      if (other !== undefined)
        throw new CliError(
          `"${path}" has "${other}", but no key of a ${role}. Choose an empty directory for --state-dir`,
        );
      if (!names.includes(stateName)) newSigner(role, name); // A wrong flag leaves nothing behind.
    }
    await nodeDisk.makeDirectory(path, 0o700);
    const held = await holdDirectory(path).catch((cause: unknown) => {
      if (errorCode(cause) !== "data-dir-in-use") throw cause;
      throw new CliError(`another process already runs in "${path}". Stop it first`, { cause });
    });
    try {
      const [key, stored] = await Promise.all(
        [keyFile, stateFile].map((file) => readFile(file, "utf8").catch(unlessMissing)),
      );
      const state = stored === undefined ? undefined : decode<State>(stored, stateFile);
      const again = `or begin again with an empty directory and a new ${NAME_FLAGS[role]}`;
      if (key !== undefined && stored === undefined)
        throw new CliError(`"${stateFile}" is missing, so the key could sign a second history. Put it back, ${again}`);
      if (key === undefined && state !== undefined)
        throw new CliError(`"${keyFile}" is missing. Put it back, ${again}`);
      const signer = key === undefined ? newSigner(role, name) : storedSigner(role, key, keyFile);
      if (name !== undefined && name !== signer.key.name)
        throw new CliError(
          `"${path}" belongs to ${signer.key.name}. Another ${NAME_FLAGS[role]} needs an empty directory`,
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

function newSigner(role: KeyRole, name: string | undefined): NoteSigner {
  const flag = NAME_FLAGS[role];
  if (name === undefined) throw new CliError(`${flag} is missing. A new ${role} needs one`, { exitCode: EXIT_USAGE });
  try {
    return createSigner(role, name, new Uint8Array(randomBytes(32)));
  } catch (cause) {
    if (!(cause instanceof WitnessError)) throw cause;
    throw new CliError(`${flag}: ${cause.message}`, { exitCode: EXIT_USAGE, cause });
  }
}

function storedSigner(role: KeyRole, text: string, file: string): NoteSigner {
  try {
    return parseSigner(role, text.trim());
  } catch (cause) {
    throw new CliError(`"${file}" is damaged. Put a copy of it back`, { cause });
  }
}

function encode(state: unknown): string {
  return `${JSON.stringify({ version: VERSION, state, sha256: digestOf(state) })}\n`;
}

function decode<State>(text: string, file: string): State | undefined {
  const damaged = (cause?: unknown) =>
    new CliError(`"${file}" is damaged. Begin again with an empty directory and a new name`, { cause });
  let read: { version?: unknown; state?: State | null; sha256?: unknown };
  try {
    read = Object(JSON.parse(text));
  } catch (cause) {
    throw damaged(cause);
  }
  if (Number(read.version) > VERSION) throw new CliError(`"${file}" is from a later release of Sealane. Use that one`);
  // The digest shows that `encode` has written this, so the state has its type.
  if (read.version !== VERSION || read.state === undefined || read.sha256 !== digestOf(read.state)) throw damaged();
  return read.state ?? undefined;
}

function digestOf(state: unknown): string {
  return createHash("sha256").update(JSON.stringify(state)).digest("hex");
}
