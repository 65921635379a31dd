/** The machines of a run, and what it has done to them. */
import type { NodeEvent, RestoreService } from "@sealane/node";
import { errorCode } from "@sealane/wire";
import { Damage } from "./damage.js";
import type { Machine, World } from "./machine.js";
import { secretsOf } from "./service.js";
import { Violation } from "./violation.js";
import { Writes } from "./writes.js";

/** The codes of the faults that pass. A page file that cannot be read gives the last one. */
const PASSING = ["ENOSPC", "EIO", "storage-failed"];

type Hindrance = "isFull" | "failsToRead";

export class Scene {
  readonly world: World;
  readonly machines: readonly Machine[];
  /** Only these get damage: none, one, or all. Any machine can crash, be full, or fail to read. */
  readonly badDisks: readonly Machine[];
  readonly writes: Writes;
  readonly damage: Damage;
  /** A power cut has left a lost sector in their ledgers, which looks like damage. */
  readonly torn = new Set<Machine>();
  readonly backingUp = new Set<Machine>();
  /** What the owners of the service keep for a restore. */
  readonly secrets: Pick<RestoreService, "serviceCertificate" | "ledgerSecrets">;
  /** Rejects when work in the background has found a violation. */
  readonly failed: Promise<never>;
  readonly #events = new Map<string, number>();
  /** Their disks have been full, or have failed to read, since their last start. */
  readonly #hindered = new Map<Machine, Set<Hindrance>>();
  #fail: (error: unknown) => void = () => {};

  constructor(world: World, machines: readonly Machine[]) {
    const { random } = world;
    this.world = world;
    this.machines = machines;
    this.badDisks = random.pick([[], [random.pick(machines)], machines, machines]);
    this.secrets = secretsOf(random.pick(machines));
    this.writes = new Writes(world, machines);
    this.damage = new Damage(world, this.writes);
    this.failed = new Promise((_, reject) => {
      this.#fail = reject;
    });
    world.network.onSent = (host, bytes) => this.#judge(() => this.damage.judgeSent(host, bytes));
    for (const machine of machines) {
      machine.onFailed = (error, wasRunning) => this.#judge(() => this.#judgeFailure(machine, error, wasRunning));
      machine.onEvent = (event) => this.#judge(() => this.#judgeEvent(machine, event));
    }
  }

  /** How often each kind of thing has happened. */
  get counts(): Readonly<Record<string, number>> {
    const { confirmed, kept } = this.writes;
    const writes = { "confirmed writes": confirmed.length, "without an intact copy": confirmed.length - kept.length };
    return { ...writes, damages: this.damage.count, ...Object.fromEntries(this.#events) };
  }

  count(what: string): void {
    this.#events.set(what, (this.#events.get(what) ?? 0) + 1);
  }

  background(work: Promise<unknown>): void {
    work.catch(this.#fail);
  }

  async start(machine: Machine): Promise<void> {
    if (machine.isUp) return;
    this.world.tell(`${machine.name} starts`);
    if (!machine.disk.isFull && !machine.disk.failsToRead) this.#hindered.delete(machine);
    await machine.start();
    if (machine.node?.state().gap !== undefined) this.count("gaps");
  }

  kill(machine: Machine): void {
    this.world.tell(`${machine.name} is killed`);
    machine.kill();
  }

  cutPower(machines: readonly Machine[]): void {
    for (const machine of machines) {
      const torn = machine.cutPower();
      this.world.tell(`${machine.name} loses power${torn.length > 0 ? `, which tears ${torn.join(", ")}` : ""}`);
      if (torn.some((path) => path.includes("/ledger/"))) this.torn.add(machine);
    }
    this.count("power cuts");
    this.writes.checkDisks();
  }

  hinder(machine: Machine, how: Hindrance, forMs: number): void {
    this.world.tell(`the disk of ${machine.name} ${how === "isFull" ? "is full" : "fails to read"} for ${forMs} ms`);
    this.#hindered.set(machine, new Set(this.#hindered.get(machine)).add(how));
    machine.disk[how] = true;
    this.world.time.after(forMs, () => {
      machine.disk[how] = false;
    });
  }

  /** A node calls the judges, and must not catch what they throw. */
  #judge(judge: () => void): void {
    try {
      judge();
    } catch (violation) {
      this.#fail(violation);
    }
  }

  /** A crash may make a node replay its ledger, but it leaves no file that looks damaged. */
  #judgeEvent(machine: Machine, event: NodeEvent): void {
    if (event.type === "repaired") this.count("repairs");
    if (this.damage.machines.includes(machine) || this.#hindered.get(machine)?.has("failsToRead")) return;
    const isAlarm =
      (event.type === "rebuilding" && event.why.startsWith("its page")) ||
      (event.type === "repaired" && !this.torn.has(machine)) ||
      (event.type === "problem" &&
        event.why !== undefined &&
        /^repair /.test(event.what) &&
        !this.#hindered.has(machine)) ||
      (event.type === "snapshot-skipped" && !event.why.includes("ahead of the ledger"));
    if (isAlarm) throw new Violation("true report", `${machine.name} has no damage, but says ${JSON.stringify(event)}`);
  }

  #judgeFailure(machine: Machine, error: unknown, wasRunning: boolean): void {
    if (this.#hindered.has(machine) && isPassing(error)) return;
    this.count(wasRunning ? "stops for damage" : "refused starts");
    this.damage.judgeFailure(machine, error, wasRunning, this.machines.length === 1);
  }
}

function isPassing(error: unknown): boolean {
  return error instanceof Error && (PASSING.includes(errorCode(error) ?? "") || isPassing(error.cause));
}
