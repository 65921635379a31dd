/** Damages the files of nodes, remembers that, and judges by it whether a node may fail. */
import { basename } from "node:path/posix";
import { errorMessage } from "@sealane/wire";
import type { EntryId } from "./holdings.js";
import { DATA_DIR, type Machine, type World } from "./machine.js";
import type { StoredFile } from "./stored-file.js";
import { Violation } from "./violation.js";
import type { Writes } from "./writes.js";

export const DAMAGE_KINDS = ["flipped bit", "zeroed block", "deleted file", "misplaced write", "bad sector"] as const;
export type DamageKind = (typeof DAMAGE_KINDS)[number];

const BLOCK_BYTES = [512, 4_096];
/** So many bytes on each side of a flipped bit occur in no intact file. */
const AROUND_BYTES = 64;
const CHUNK = /\/ledger_(\d+)(-\d+)?(\.committed)?$/;
/** The files that have two copies, and how a message names them. */
const [RECORD, KEYS, NODE] = [/\bstate\.(copy\.)?json/, /\bnode\.(copy\.)?private\.json/, /\bnode\.(copy\.)?json/];
const TWINS = [RECORD, KEYS, NODE];
/** A node stops if its disk loses pages or its last chunk more often than this. */
const LOSSES_MAX = 3;

interface Harm {
  readonly path: string;
}

export class Damage {
  readonly #world: World;
  readonly #writes: Writes;
  readonly #flipped: Buffer[] = [];
  readonly #harms = new Map<Machine, Harm[]>();

  constructor(world: World, writes: Writes) {
    this.#world = world;
    this.#writes = writes;
  }

  get machines(): readonly Machine[] {
    return [...this.#harms.keys()];
  }

  get count(): number {
    return [...this.#harms.values()].flat().length;
  }

  /** @param isAtEnd - Hits the last entries. Default: often those, and otherwise any file. */
  inflict(machine: Machine, kind: DamageKind, isAtEnd = this.#world.random.chance(0.5)): void {
    const { random, tell } = this.#world;
    if (kind === "misplaced write") {
      machine.disk.misplace = (...write) => this.#writes.damage(() => this.#misplace(machine, ...write));
      return;
    }
    const path = isAtEnd ? lastChunkOf(machine) : this.#anyFile(machine);
    if (path === undefined) return;
    const file = machine.disk.file(path);
    const size = file.durable.length;
    const at = size - 1 - random.below(Math.min(size, isAtEnd ? random.pick([100, 1_500, 6_000, size]) : size));
    tell(`${machine.name}: ${kind} in ${path} at ${at} of ${size}`);
    this.#note(machine, path);
    this.#writes.damage(() => {
      const blockBytes = random.pick(BLOCK_BYTES);
      if (kind === "deleted file") machine.disk.lose(path);
      else if (size === 0) return;
      else if (kind === "bad sector") file.badAt = at;
      else if (kind === "zeroed block") file.damage(new Uint8Array(blockBytes), at - (at % blockBytes));
      else this.#flip(path, file, at, random.below(8));
    });
  }

  /** Flips a bit in this entry, if the machine has its chunk. */
  flipEntry(machine: Machine, id: EntryId): void {
    const { random, tell, entries } = this.#world;
    const [path, entry] = [lastChunkOf(machine, id.seqno), entries.get(id)];
    if (path === undefined || entry === undefined) return;
    const [file, at] = [machine.disk.file(path), entry.offset + random.below(entry.bytes.length)];
    if (at >= file.durable.length) return;
    tell(`${machine.name}: flipped bit in ${path} at ${at}, in entry ${id.seqno}`);
    this.#note(machine, path);
    this.#writes.damage(() => this.#flip(path, file, at, random.below(8)));
  }

  /** @throws Violation if these bytes have a flipped bit of a ledger or a snapshot. */
  judgeSent(host: string, bytes: Uint8Array): void {
    const sent = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
    if (this.#flipped.some((around) => sent.includes(around)))
      throw new Violation("quiet", `${host} sends damaged bytes to another node`);
  }

  /**
   * @param isAlone - The service has no other node.
   * @throws Violation unless the damage of this machine explains why its node has failed.
   */
  judgeFailure(machine: Machine, error: unknown, wasRunning: boolean, isAlone: boolean): void {
    const harms = this.#harms.get(machine) ?? [];
    const message = errorMessage(error);
    const blamed = TWINS.find((twin) => twin.test(message) && this.#hits(machine, twin) === 0);
    if (blamed !== undefined) throw new Violation("true report", `${machine.name} blames an intact file: ${message}`);
    const recent = harms.filter(({ path }) => /\/ledger\/|\/pages\./.test(path));
    const isExplained =
      this.hasLostIdentity(machine) ||
      (wasRunning && recent.length > (machine.isStopping ? 0 : LOSSES_MAX)) ||
      (isAlone && (this.hasLostRecord(machine) || harms.some(({ path }) => /\/(ledger|snapshots)\//.test(path))));
    if (!isExplained) throw new Violation("starts", `${machine.name} fails without need: ${message}`);
  }

  /** Whether faults have hit both files with its keys, or both with its certificates. */
  hasLostIdentity(machine: Machine): boolean {
    return [KEYS, NODE].some((twin) => this.#hits(machine, twin) > 1);
  }

  /** A misplaced write can hit the backup, which lies on the same disk. */
  hasHitBackup(machine: Machine): boolean {
    return (this.#harms.get(machine) ?? []).some(({ path }) => !path.startsWith(`${DATA_DIR}/`));
  }

  hasLostRecord(machine: Machine): boolean {
    return this.#hits(machine, RECORD) > 1;
  }

  #hits(machine: Machine, twin: RegExp): number {
    return (this.#harms.get(machine) ?? []).filter(({ path }) => twin.test(basename(path))).length;
  }

  #flip(path: string, file: StoredFile, at: number, bit: number): void {
    file.damage(Uint8Array.of((file.cached[at] ?? 0) ^ (1 << bit)), at);
    const around = Buffer.from(file.cached.slice(Math.max(0, at - AROUND_BYTES), at + AROUND_BYTES));
    // No tag covers this bit of an entry's flags, so only its receiver notices it.
    const isChecked = /\/(ledger|snapshots)\//.test(path) && bit !== 1;
    if (isChecked && around.length > AROUND_BYTES) this.#flipped.push(around);
  }

  /** The bytes land in another place, and their own place keeps what it had. */
  #misplace(machine: Machine, path: string, file: StoredFile, bytes: Uint8Array, at: number): void {
    const { random, tell } = this.#world;
    const before = new Uint8Array(bytes.length);
    before.set(file.cached.subarray(at, at + bytes.length));
    file.write(bytes, at);
    file.damage(before, at);
    this.#note(machine, path);
    const otherPath = random.chance(0.5) ? this.#anyFile(machine) : undefined;
    tell(
      `${machine.name}: the write of ${bytes.length} bytes to ${path} at ${at} lands in ${otherPath ?? "free room"}`,
    );
    if (otherPath === undefined) return;
    const other = machine.disk.file(otherPath);
    other.damage(bytes, random.below(Math.ceil(other.cached.length / 512)) * 512);
    this.#note(machine, otherPath);
  }

  #note(machine: Machine, path: string): void {
    this.#harms.set(machine, [...(this.#harms.get(machine) ?? []), { path }]);
  }

  #anyFile({ disk }: Machine): string | undefined {
    const paths = [...disk.names.keys()].filter((path) => path.startsWith(`${DATA_DIR}/`));
    return paths.length === 0 ? undefined : this.#world.random.pick(paths);
  }
}

/** The last chunk that begins with the entry `upTo` or an earlier one. */
function lastChunkOf({ disk }: Machine, upTo = Number.POSITIVE_INFINITY): string | undefined {
  const firstOf = (path: string): number => Number(CHUNK.exec(path)?.[1]);
  const chunks = [...disk.names.keys()].filter((path) => path.startsWith(`${DATA_DIR}/`) && CHUNK.test(path));
  return chunks.sort((a, b) => firstOf(a) - firstOf(b)).findLast((path) => firstOf(path) <= upTo);
}
