import type { ViteUserConfig, ViteUserConfigFn } from "vitest/config";

/** The settings of one tier of tests. */
export function tierConfig(tier: "quick" | "long" | "deep"): ViteUserConfig;

declare const config: ViteUserConfigFn;
export default config;
