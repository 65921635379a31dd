/** Registers a test for each budget. `explore.ts` says which laws must hold. */
import { expect, it } from "vitest";
import { HANDSHAKE_TIMEOUT_MS } from "./end.js";
import { explore } from "./explore.js";
import type { Budget, Setup } from "./run.js";

export const NOTHING: Budget = {
  initiates: 0,
  losses: 0,
  duplicates: 0,
  rekeys: 0,
  delays: 0,
  records: 0,
  forgeries: 0,
  upgrades: 0,
};

interface Exploration extends Setup {
  readonly what: string;
  readonly budget: Partial<Budget>;
  /** Fewer states would mean that the search skips some. */
  readonly statesMin: number;
}

export function exploreAll(explorations: readonly Exploration[]): void {
  it.each(explorations)("two ends get common keys from every state after $what", ({ budget, statesMin, ...setup }) => {
    const { states, ends, recoveryMsMax, differentMsMax } = explore({ ...NOTHING, ...budget }, setup);
    expect(states).toBeGreaterThanOrEqual(statesMin);
    expect(ends).toBeGreaterThan(0);
    expect(differentMsMax).toBeLessThanOrEqual(HANDSHAKE_TIMEOUT_MS);
    expect(recoveryMsMax).toBeLessThanOrEqual(2 * HANDSHAKE_TIMEOUT_MS);
  });
}
