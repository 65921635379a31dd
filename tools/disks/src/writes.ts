/**
 * Makes writes, and follows each confirmed one. A write is excused from the moment at which a fault
 * has damaged the last intact copy of an entry that its state needs. Every other write must stay.
 */
import { formatTxId, parseTxId, type TxId } from "@sealane/wire";
import { type Entry, Holdings } from "./holdings.js";
import { DATA_DIR, type Machine, type World } from "./machine.js";
import { ask, txIdIn } from "./service.js";
import type { StoredFile } from "./stored-file.js";
import { type Rule, Violation } from "./violation.js";

/** Each write also replaces one of these records, so a stale page gives a wrong answer. */
const SHARED_KEYS = 4;
const VALUE_BYTES = [10, 10, 100, 700, 3_000, 9_000];

export interface Write {
  readonly key: string;
  readonly sharedKey: string;
  readonly value: string;
  readonly id: TxId;
  /** A committed signature that covers it. Without one, an entry does not outlast an election. */
  readonly signature: TxId;
  /** The machines that had it when it was confirmed. */
  readonly storedBy: readonly Machine[];
  isExcused: boolean;
}

export class Writes {
  readonly confirmed: Write[] = [];
  readonly #world: World;
  readonly #machines: readonly Machine[];
  /**
   * The entries of files that are aside, if their node has had them in its ledger again. It may
   * remove such a file before it can know of new damage, so these count as no good copy.
   */
  readonly #spare = new Map<StoredFile, ReadonlySet<Entry>>();
  #lastNumber = 0;
  #hasDamage = false;
  #hasLostEntry = false;

  constructor(world: World, machines: readonly Machine[]) {
    this.#world = world;
    this.#machines = machines;
  }

  get kept(): readonly Write[] {
    return this.confirmed.filter(({ isExcused }) => !isExcused);
  }

  /** Sends a write to the primary. @returns whether it was confirmed. */
  async write(): Promise<boolean> {
    const { random } = this.#world;
    const primaries = this.#machines.filter(({ node }) => node?.state().role === "primary");
    const machine = primaries.length > 0 ? random.pick(primaries) : undefined;
    const node = machine?.node;
    if (machine === undefined || node === undefined) return false;
    const number = ++this.#lastNumber;
    const [key, sharedKey] = [`own-${number}`, `shared-${number % SHARED_KEYS}`];
    const value = `${number}:`.padEnd(random.pick(VALUE_BYTES), "x");
    const records = [key, sharedKey].map((each) => [each, value]);
    const answer = await ask(this.#world, machine, "POST", "/records", { records });
    if (answer === undefined || answer.status >= 300) return false;
    const ids = { id: txIdIn(answer), signature: parseTxId(node.state().committed) };
    const storedBy = this.#machines.filter((each) => holds(this.#holdings([each]), ids));
    if (!this.#hasDamage && storedBy.length <= this.#machines.length / 2)
      throw new Violation("no loss", `${formatTxId(ids.id)} was confirmed, but no majority has it on its disk`);
    this.confirmed.push({
      key,
      sharedKey,
      value,
      ...ids,
      storedBy,
      isExcused: !this.#holdings().reaches(ids.signature),
    });
    return true;
  }

  /** Whether no fault has hit the last good copy of any entry. */
  get isRepairable(): boolean {
    // The entries of a misplaced write have never been on a disk.
    return !this.#hasLostEntry && this.kept.length === this.confirmed.length;
  }

  /** Every fault that changes stored bytes must happen within this call. */
  damage(harm: () => void): void {
    const before = this.#holdings();
    for (const machine of this.#machines) {
      const { aside, inLedger } = this.#holdings([machine]);
      for (const [file, entries] of aside)
        this.#spare.set(
          file,
          new Set(entries.filter((entry) => inLedger.has(entry) || this.#spare.get(file)?.has(entry))),
        );
    }
    harm();
    this.#hasDamage = true;
    const after = this.#holdings(this.#machines, this.#spare);
    this.#hasLostEntry ||= [...before.entries].some((entry) => !after.entries.has(entry));
    for (const write of this.kept) write.isExcused = before.reaches(write.signature) && !after.reaches(write.signature);
  }

  /** The nodes themselves must never destroy the last good copy. */
  checkDisks(): void {
    const all = this.#holdings();
    const gone = this.kept.find(({ signature }) => !all.reaches(signature));
    if (gone !== undefined) throw new Violation("no loss", `no disk has the write ${formatTxId(gone.id)} any more`);
  }

  /** The committed entries that the ledger of a machine should have, and has not. */
  lackedBy(machine: Machine, committed: TxId): readonly number[] {
    const { inLedger } = this.#holdings([machine]);
    const first = Math.min(...[...inLedger].map(({ seqno }) => seqno));
    const history = [...this.#world.entries.history(committed)];
    return history.filter((entry) => entry.seqno >= first && !inLedger.has(entry)).map(({ seqno }) => seqno);
  }

  /**
   * Reads a write back.
   * @param rule - The rule that a missing write breaks.
   * @param isOwnState - The node answers from its own state, which must have reached the write.
   * @returns false if the node gives no answer.
   */
  async read(machine: Machine, write: Write, rule: Rule = "no loss", isOwnState = false): Promise<boolean> {
    const query = isOwnState ? "?consistency=serializable" : "";
    const get = (key: string) => ask(this.#world, machine, "GET", `/records/${key}${query}`);
    const [own, shared] = await Promise.all([get(write.key), get(write.sharedKey)]);
    if (write.isExcused) return true;
    const what = `the write ${formatTxId(write.id)}`;
    if (own?.status === 404 || shared?.status === 404) throw new Violation(rule, `${machine.name} lacks ${what}`);
    if (own?.status === 200 && own.json.value !== write.value)
      throw new Violation("same data", `${machine.name} has another value for ${what}`);
    if (shared?.status === 200 && txIdIn(shared).seqno < write.id.seqno)
      throw new Violation("same data", `${machine.name} answers with a value from before ${what}`);
    if (own?.status !== 200) this.#world.tell(`${machine.name} answers a read with ${JSON.stringify(own?.json)}`);
    return own?.status === 200 && shared?.status === 200;
  }

  #holdings(machines = this.#machines, leftOut?: ReadonlyMap<StoredFile, ReadonlySet<Entry>>): Holdings {
    const disks = machines.map(({ disk }) => disk.durableNames);
    return new Holdings(this.#world.entries, disks, DATA_DIR, leftOut);
  }
}

export function holds(holdings: Holdings, { id, signature }: Pick<Write, "id" | "signature">): boolean {
  return holdings.has(id) && holdings.has(signature);
}
