/**
 * The files with private keys in a node's directory. Only this class reads and writes them, and an
 * attested node has no instance of it.
 */
import type { CryptoSuite } from "@sealane/crypto";
import { copyOf, NODE_FILES } from "@sealane/ledger/names/internal";
import type { KeptSecret } from "../../core/state/known-secrets.js";
import type { Keyring, NodeKeys } from "../shared/keyring.js";
import { KeptFile, type RepairLog } from "./kept-file.js";
import { PrivateFile } from "./node-files.js";
import { encodeSecrets, privateFile } from "./private-file.js";
import type { SmallFiles } from "./small-files.js";

export const PRIVATE_FILE = NODE_FILES.keys;
export const PRIVATE_FILES = [PRIVATE_FILE, copyOf(PRIVATE_FILE)];
const PRIVATE_MODE = 0o600;

export class KeyFiles {
  readonly kept: KeptFile<PrivateFile>;
  readonly #files: SmallFiles;
  readonly #suite: CryptoSuite;

  constructor(files: SmallFiles, suite: CryptoSuite, log: RepairLog) {
    this.kept = new KeptFile({ name: PRIVATE_FILE, shape: PrivateFile, mode: PRIVATE_MODE }, files, log);
    this.#suite = suite;
    this.#files = files;
  }

  readPrivate(): Promise<PrivateFile> {
    return this.kept.read();
  }

  writePrivate(file: PrivateFile): Promise<void> {
    return this.kept.write(file);
  }

  writeKeys(keys: NodeKeys, keyring?: Keyring): Promise<void> {
    return this.writePrivate(privateFile(this.#suite, keys, keyring));
  }

  async writeLedgerSecrets(secrets: readonly KeptSecret[]): Promise<void> {
    await this.writePrivate({ ...(await this.readPrivate()), ledgerSecrets: encodeSecrets(secrets) });
  }

  /** Reads a file with a secret of the owner, if there is one. */
  readText(name: string): Promise<string | undefined> {
    return this.#files.readText(name);
  }

  writeText(name: string, text: string): Promise<void> {
    return this.#files.writeText(name, text, PRIVATE_MODE);
  }

  /** @returns the private key of a pair that `writeMemberKey` wrote, if there is one. */
  readMemberKey(name: string): Promise<string | undefined> {
    return this.#files.readText(`${name}.private.pem`);
  }

  /**
   * Writes a key pair of the first member, with which the operator can vote. It replaces no file.
   * @param name - The name of the files, without `.pem`.
   * @param publicPem - The certificate or public key.
   */
  async writeMemberKey(name: string, publicPem: string, privatePem: string): Promise<void> {
    await this.#add(`${name}.private.pem`, privatePem, PRIVATE_MODE);
    await this.#add(`${name}.pem`, publicPem);
  }

  async #add(name: string, text: string, mode?: number): Promise<void> {
    if ((await this.#files.readText(name)) === text) return;
    await this.#files.setAside(name);
    await this.#files.writeText(name, text, mode);
  }
}
