/**
 * Interleaved rounds. Each round runs every contestant once, in random order, so a change in the
 * speed of the machine affects all of them.
 */
import { ratios, type Spread, shuffled, spreadOf } from "./statistics.js";

/** The results of each contestant, one for each round. */
export class Rounds<Name extends string, Result = number> {
  readonly #results: ReadonlyMap<Name, Result[]>;

  private constructor(names: readonly Name[]) {
    this.#results = new Map(names.map((name) => [name, []]));
  }

  /**
   * @param measure - Does one unit of work. One extra call for each contestant comes first, to warm
   * up.
   */
  static async run<Name extends string, Result>(
    names: readonly Name[],
    rounds: number,
    measure: (name: Name) => Promise<Result>,
  ): Promise<Rounds<Name, Result>> {
    for (const name of names) await measure(name);
    return Rounds.cold(names, rounds, measure);
  }

  /** Like `run`, but every call counts. */
  static async cold<Name extends string, Result>(
    names: readonly Name[],
    rounds: number,
    measure: (name: Name) => Promise<Result>,
  ): Promise<Rounds<Name, Result>> {
    const all = new Rounds<Name, Result>(names);
    for (let round = 0; round < rounds; round++) {
      for (const name of shuffled(names)) all.#results.get(name)?.push(await measure(name));
    }
    return all;
  }

  get names(): readonly Name[] {
    return [...this.#results.keys()];
  }

  /** @param of - Picks the value of a result. A result that is a number needs none. */
  values(name: Name, of: (result: Result) => number = Number): readonly number[] {
    return (this.#results.get(name) ?? []).map((result) => of(result));
  }

  spread(name: Name, of?: (result: Result) => number): Spread {
    return spreadOf(this.values(name, of));
  }

  /** Divides the values of two contestants within each round. */
  ratio(ours: Name, theirs: Name, of?: (result: Result) => number): Spread {
    return spreadOf(ratios(this.values(ours, of), this.values(theirs, of)));
  }
}
