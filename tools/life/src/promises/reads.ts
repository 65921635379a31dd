/** Reads and lists show the newest committed values. */
import { deepStrictEqual } from "node:assert";
import { errorCode } from "@sealane/wire";
import { DEED, KEYS, type Service } from "../service.js";
import type { Check } from "./promise.js";

export function reads({ model }: Service): Check {
  return {
    async check({ client }) {
      const { accounts } = model;
      deepStrictEqual(await client.call("GET /accounts"), { accounts: [...accounts] });
      for (const key of [DEED, ...KEYS]) {
        const value = await client.call(`GET /accounts/${key}`).catch((error: unknown) => {
          if (errorCode(error) !== "not-found") throw error;
        });
        deepStrictEqual({ key, value }, { key, value: accounts.get(key) });
      }
    },
  };
}
