/** What the changelog asks the programs of 0.6.0 to change. Each step must name a break there. */
export const UPGRADE_STEPS: readonly (readonly [file: string, before: string, after: string])[] = [];
