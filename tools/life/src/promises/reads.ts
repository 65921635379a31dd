/** Reads and lists show the newest committed values. Those that are forwarded stay secret. */
import { deepStrictEqual } from "node:assert";
import { errorCode } from "@sealane/wire";
import { DEED, KEYS, type Service } from "../service.js";
import type { Check } from "./promise.js";

export function reads(service: Service): Check {
  const { model } = service;
  return {
    async check({ node, client }) {
      const { accounts } = model;
      deepStrictEqual(await client.call("GET /accounts"), { accounts: [...accounts] });
      for (const key of [DEED, ...KEYS]) {
        const value = await client.call(`GET /accounts/${key}`).catch((error: unknown) => {
          if (errorCode(error) !== "not-found") throw error;
        });
        deepStrictEqual({ key, value }, { key, value: accounts.get(key) });
      }
      if (Number((await service.get(node, "/node/upgrade")).formats) < 4) return;
      const { channels } = await client.state();
      deepStrictEqual(
        channels.filter(({ open, version }) => open && version !== 3),
        [],
        "a channel is not post-quantum",
      );
    },
  };
}
