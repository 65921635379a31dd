/**
 * A node's directory. `node.private.json` holds all secrets of the node, and only its owner can
 * read it. Files without `private` in their names hold no unencrypted secrets. An attested node
 * writes no private file.
 *
 *     node.private.json   the node's key; once trusted, also the service key and ledger secrets
 *     node.json           addresses and certificates
 *     state.json          the view, the vote, and a seqno that is committed
 *     lease.json          how long the node promises to refuse votes, if it has ever used a lease
 *     service.pem         the service certificate, for clients and for nodes that join
 *     ledger/             the ledger
 *     archives.json       where `sealane ledger archive` has moved old chunks
 *     snapshots/          encrypted snapshots, so that a restart reads less of the ledger
 *     member0.pem, member0.private.pem, member0.encryption.pem, member0.encryption.private.pem
 *                         the keys of the first member, if the service was founded without members
 *     backed-up           shows by its time when `sealane backup` last succeeded
 *     *.ignored           files that a node found and did not use, see `setAside`
 *     occupant, lock.*    exist while a node runs here, see occupancy.ts
 */
import { lstat, readdir, readFile, rm } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import type { QuoteFormat } from "@sealane/attestation/policy";
import { nativeSuite } from "@sealane/crypto/native";
import { nodeDisk, writeAtomically } from "@sealane/ledger/files";
import { errorCode, errorMessage, type View } from "@sealane/wire";
import type { z } from "zod";
import type { NodeEvent } from "../../base/events.js";
import { assertKnown } from "../../core/state/formats.js";
import type { KeptSecret } from "../../core/state/known-secrets.js";
import type { HardState } from "../../core/state/replay.js";
import { NOTHING_YET } from "../../core/state/restart.js";
import { NodeError } from "../shared/errors.js";
import type { Keyring, NodeKeys } from "../shared/keyring.js";
import { Problems } from "../shared/problems.js";
import { RELEASE } from "../shared/release.js";
import { makeDirectory } from "./make-directory.js";
import { LeaseFile, NodeFile, PrivateFile, StateFile, StateNeeds } from "./node-files.js";
import { OCCUPANCY_TIMES, Occupancy } from "./occupancy.js";
import { encodeSecrets, privateFile } from "./private-file.js";
import { Room } from "./room.js";

const PRIVATE_MODE = 0o600;
const PUBLIC_MODE = 0o644;

export class DataDir {
  readonly path: string;
  readonly room: Room;
  /** Hears what goes wrong here while no caller waits. */
  readonly observer: ((event: NodeEvent) => void) | undefined;
  /** Set if the node that runs here is attested. */
  readonly attestation: QuoteFormat | undefined;
  readonly #problems: Problems;
  #occupancy: Occupancy | undefined;
  /** What `lease.json` said when it was last read or written. */
  #promisedMs: number | undefined;

  constructor(path: string, observer?: (event: NodeEvent) => void, attestation?: QuoteFormat) {
    this.observer = observer;
    this.attestation = attestation;
    this.#problems = new Problems(observer);
    this.path = path;
    this.room = new Room(path, this.#problems);
  }

  get snapshotsPath(): string {
    return join(this.path, "snapshots");
  }

  get ledgerPath(): string {
    return join(this.path, "ledger");
  }

  /**
   * Makes the directory and claims it for this node.
   * @throws NodeError `data-dir-in-use`, `data-dir-damaged`.
   */
  async claim(): Promise<void> {
    try {
      await makeDirectory(resolve(this.ledgerPath));
      this.#occupancy = await Occupancy.begin(this.path, OCCUPANCY_TIMES, this.#problems);
      await rm(join(this.path, "node.pid"), { force: true }); // Release 0.1.0 wrote this file.
    } catch (cause) {
      if (cause instanceof NodeError) throw cause;
      throw cannotUse(this.path, "written", cause);
    }
  }

  /** Resolves when another node has taken over the directory. From then on all writes fail. */
  get lost(): Promise<NodeError> {
    return this.#occupancy?.lost ?? new Promise(() => {});
  }

  /**
   * Makes sure that the directory was ours a moment ago. Call this before writing the ledger.
   * @throws NodeError `data-dir-taken`.
   */
  async checkLately(): Promise<void> {
    await this.#occupancy?.checkLately();
  }

  async release(): Promise<void> {
    await this.#occupancy?.end();
  }

  /** Whether the files of a node are there. `survey` says what the directory holds. */
  async holdsNode(): Promise<boolean> {
    return (await readText(join(this.path, "node.private.json"))) !== undefined || this.wasAttested();
  }

  /** Whether `node.json` is there, and belongs to an attested node. */
  wasAttested(): Promise<boolean> {
    return this.readNode().then(
      ({ attestation }) => attestation !== undefined,
      () => false,
    );
  }

  readPrivate = (): Promise<PrivateFile> => this.#read("node.private.json", PrivateFile);
  readNode = (): Promise<NodeFile> => this.#read("node.json", NodeFile);

  writePrivate(file: PrivateFile): Promise<void> {
    return this.#writeJson("node.private.json", file, PRIVATE_MODE);
  }

  async writeKeys(keys: NodeKeys, keyring?: Keyring): Promise<void> {
    if (this.attestation === undefined) await this.writePrivate(privateFile(nativeSuite, keys, keyring));
  }

  async writeLedgerSecrets(secrets: readonly KeptSecret[]): Promise<void> {
    if (this.attestation !== undefined) return;
    await this.writePrivate({ ...(await this.readPrivate()), ledgerSecrets: encodeSecrets(secrets) });
  }

  async writeNode(file: NodeFile): Promise<void> {
    await this.#write("service.pem", file.serviceCertificate, PUBLIC_MODE);
    await this.#writeJson("node.json", file, PUBLIC_MODE);
  }

  /**
   * @returns the state of a new node before the node has voted or entered a view.
   * @throws FaultError `release-too-old` when a later release has written it in formats of its own.
   */
  async readHardState(): Promise<HardState> {
    return (await this.findHardState()) ?? NOTHING_YET;
  }

  /** Like `readHardState`, but returns undefined if the file is missing. */
  async findHardState(): Promise<HardState | undefined> {
    if ((await readText(join(this.path, "state.json"))) === undefined) return undefined;
    const { needs } = await this.#read("state.json", StateNeeds);
    assertKnown(RELEASE, needs);
    const { version: _, votedFor, ...state } = await this.#read("state.json", StateFile);
    const hasLease = (await readText(join(this.path, "lease.json"))) !== undefined;
    const promisedMs = hasLease ? (await this.#read("lease.json", LeaseFile)).promisedMs : undefined;
    this.#promisedMs = promisedMs;
    return { ...state, votedFor: votedFor ?? undefined, ...(promisedMs !== undefined && { promisedMs }) };
  }

  async writeHardState({ needs, view, votedFor, commitSeqno, promisedMs }: HardState): Promise<void> {
    const state = { view, votedFor: votedFor ?? null, commitSeqno };
    const file: StateFile = needs === undefined ? { version: 1, ...state } : { version: 2, needs, ...state };
    await this.#writeJson("state.json", file, PUBLIC_MODE);
    if (promisedMs === undefined || promisedMs === this.#promisedMs) return;
    await this.#writeJson("lease.json", { version: 1, promisedMs }, PUBLIC_MODE);
    this.#promisedMs = promisedMs;
  }

  /** Stores the view of the service, so that this node never votes in an earlier one. */
  async noteView(current: View): Promise<void> {
    const before = await this.readHardState();
    if (current > before.view) await this.writeHardState({ ...before, view: current, votedFor: undefined });
  }

  /**
   * Removes the ledger of a node that starts again from a newer snapshot. An attested node may have
   * inherited years of history, so it sets the files aside.
   */
  async clearLedger(): Promise<void> {
    if (this.attestation !== undefined) return this.#setAllAside("ledger");
    await this.#occupancy?.check();
    for (const name of await readdir(this.ledgerPath)) {
      if (name.startsWith("ledger_")) await rm(join(this.ledgerPath, name));
    }
  }

  /** Makes room for a node that cannot use what an earlier one has stored here. */
  async setLedgerAside(): Promise<void> {
    await this.setAside("state.json");
    await this.#setAllAside("ledger");
    await this.#setAllAside("snapshots");
  }

  /** The folder itself stays, because it may be a volume of its own. */
  async #setAllAside(folder: "ledger" | "snapshots"): Promise<void> {
    const path = join(this.path, folder);
    const names = (await exists(path)) ? await readdir(path) : [];
    const aside = `earlier.${names.filter((name) => name.startsWith("earlier.")).length + 1}.ignored`;
    for (const name of names.filter((name) => /^(ledger|snapshot)_/.test(name))) {
      await this.#occupancy?.check();
      await makeDirectory(resolve(path, aside));
      await nodeDisk.rename(join(path, name), join(path, aside, name));
    }
  }

  /** Renames a file to `NAME.1.ignored`. No reader takes it then, and it is not lost. */
  async setAside(name: string): Promise<void> {
    await this.#occupancy?.check();
    const path = join(this.path, name);
    for (let number = 1; await exists(path); number++) {
      const aside = `${path}.${number}.ignored`;
      if (!(await exists(aside))) return nodeDisk.rename(path, aside);
    }
  }

  /** @returns the private key of a pair that `writeMemberKey` wrote, if there is one. */
  readMemberKey(name: string): Promise<string | undefined> {
    return readText(join(this.path, `${name}.private.pem`));
  }

  /**
   * Writes a key pair of the first member, with which the operator can vote. It replaces no file.
   * @param name - The name of the files, without `.pem`.
   * @param publicPem - The certificate or public key.
   */
  async writeMemberKey(name: string, publicPem: string, privatePem: string): Promise<void> {
    await this.#add(`${name}.private.pem`, privatePem, PRIVATE_MODE);
    await this.#add(`${name}.pem`, publicPem, PUBLIC_MODE);
  }

  /**
   * Sets aside the files that name an earlier node or service, before a new node writes its own.
   * @param serviceCertificate - Stays if `service.pem` has it already.
   */
  async makeWay(serviceCertificate?: string): Promise<void> {
    // Without its private file the directory holds no node, so that file goes first.
    for (const name of ["node.private.json", "node.json", "state.json"]) await this.setAside(name);
    if ((await readText(join(this.path, "service.pem"))) !== serviceCertificate) await this.setAside("service.pem");
  }

  async #add(name: string, text: string, mode: number): Promise<void> {
    if ((await readText(join(this.path, name))) === text) return;
    await this.setAside(name);
    await this.#write(name, text, mode);
  }

  async #read<T>(name: string, schema: z.ZodType<T>): Promise<T> {
    const path = join(this.path, name);
    const text = await readText(path);
    if (text === undefined)
      throw new NodeError("data-dir-empty", `There is no node in ${this.path}, because ${name} is missing.`);
    try {
      return schema.parse(JSON.parse(text));
    } catch {
      // The error has no cause, because that may quote a key.
      throw new NodeError(
        "data-dir-damaged",
        `${path} is damaged. Put a good copy back, or let a new node join in its place.`,
      );
    }
  }

  #writeJson(name: string, value: unknown, mode: number): Promise<void> {
    return this.#write(name, `${JSON.stringify(value, undefined, 2)}\n`, mode);
  }

  #write(name: string, text: string, mode: number): Promise<void> {
    return this.room.use(async () => {
      await this.#occupancy?.check();
      await writeAtomically(join(this.path, name), text, { mode });
    });
  }
}

function exists(path: string): Promise<boolean> {
  return lstat(path).then(
    () => true,
    () => false,
  );
}

async function readText(path: string): Promise<string | undefined> {
  try {
    return await readFile(path, "utf8");
  } catch (cause) {
    if (errorCode(cause) === "ENOENT") return undefined;
    throw cannotUse(path, "read", cause);
  }
}

/** The error for a file or directory that the operating system refuses. */
export function cannotUse(path: string, action: "read" | "written", cause: unknown): NodeError {
  const what =
    errorCode(cause) === "ENOTDIR"
      ? `${dirname(path)} is not a directory. Choose another one.`
      : `${path} cannot be ${action}: ${errorMessage(cause)}`;
  return new NodeError("data-dir-damaged", what, { cause });
}
