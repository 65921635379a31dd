/** A node whose maps a test fills by name, and a plain model of its pages. */
import { createSelfSigned, pemEncode } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { map, rawBytes, utf8Text } from "@sealane/kv";
import { suiteCrypto } from "@sealane/ledger/receipt";
import { fromUtf8, utf8 } from "@sealane/wire";
import * as fc from "fast-check";
import { expect } from "vitest";
import { z } from "zod";
import { type App, defineApp, everyone, RequestError, write } from "../src/app/index.js";
import type { CoreConfig } from "../src/core/config.js";
import { ALWAYS, readMember } from "../src/core/state/identity.js";
import { LoneCore } from "./lone-core.js";

type Changes = Readonly<Record<string, string | null>>;

export const salaries = map("salaries", {
  key: utf8Text,
  value: utf8Text,
  indexes: { amount: { key: utf8Text, of: (value) => value } },
});
export const memberCertificate = createSelfSigned(suite, suite.generateKeyPair("P-256"), {
  name: "m",
  hosts: [],
  ...ALWAYS,
});
const member = readMember(suite, pemEncode("CERTIFICATE", memberCertificate));

export function appWith(rights: Partial<Parameters<typeof defineApp>[0]> = {}): App {
  return defineApp({
    name: "office",
    inspect: everyone,
    indexedMaps: [salaries],
    authenticate: [
      {
        headers: ["user"],
        identify({ headers: { user } }) {
          if (user === "forger") throw new RequestError("unauthenticated", "This proof is forged.");
          return user === undefined ? undefined : { id: user, roles: [] };
        },
      },
    ],
    endpoints: {
      "POST /maps/:name": write({
        allow: everyone,
        body: z.array(z.tuple([z.string(), z.string().nullable()])),
        handler(tx, { params: { name }, body }) {
          for (const [key, text] of body)
            if (text === null) tx.remove(name, utf8(key));
            else tx.put(name, utf8(key), utf8(text));
        },
      }),
      "PUT /binary": write({
        allow: everyone,
        handler(tx) {
          const binary = tx.map(map("binary", { key: rawBytes, value: rawBytes }));
          for (const last of [0, 1]) binary.put(Uint8Array.of(0xfb, last), Uint8Array.of(0xff));
        },
      }),
    },
    ...rights,
  });
}

export const minute = (count: number): string => new Date(Date.UTC(2026, 2, 1, 0, count)).toISOString();

export class Service {
  readonly node: LoneCore;
  #id = 0;
  #minute = 0;

  constructor(app: App, more: Partial<CoreConfig> = {}) {
    this.node = new LoneCore({}, { type: "new", members: [member] }, ALWAYS, { app, ...more });
    this.node.settle();
  }

  get trust() {
    return { crypto: suiteCrypto(suite), serviceCertificate: pemEncode("CERTIFICATE", this.node.service.certificate) };
  }

  /** @param who - A user's name, or a certificate. */
  send(who: string | Uint8Array | undefined, method: string, path: string, body?: unknown): number {
    const proof = typeof who === "string" ? { headers: { user: who } } : { callerCertificate: who };
    const request = { id: this.#id++, method, path, body: utf8(JSON.stringify(body) ?? ""), ...proof };
    this.node.core.handle({ type: "request", request }, 0);
    return request.id;
  }

  answerTo(id: number) {
    for (let turns = 0; turns < 1_000; turns++) {
      const answer = this.node.settle().find((output) => output.type === "respond" && output.id === id);
      if (answer?.type !== "respond") continue;
      const text = fromUtf8(answer.body);
      return { status: answer.status, text, body: JSON.parse(text) };
    }
    throw new Error("no answer comes");
  }

  get(path: string, who?: string | Uint8Array) {
    return this.answerTo(this.send(who, "GET", `/node/maps${path}`));
  }

  /** Each write is one minute after the one before. */
  write(name: string, changes: Changes, user?: string): { txId: string; time: string } {
    const time = minute(++this.#minute);
    this.node.core.handle({ type: "clock", wallMs: Date.parse(time) }, 0);
    const { txId } = this.answerTo(this.send(user, "POST", `/maps/${name}`, Object.entries(changes))).body;
    return { txId, time };
  }

  /** Follows `next` to the end. */
  all(path: string, field: "entries" | "transactions", parameter: "after" | "from" | "to"): unknown[] {
    const items: unknown[] = [];
    for (let more = ""; ;) {
      const { body, status, text } = this.get(path + more);
      expect(status, text).toBe(200);
      items.push(...body[field]);
      if (body.next === null) return items;
      more = `&${parameter}=${encodeURIComponent(body.next)}`;
    }
  }
}

export async function compareWithModel(numRuns: number): void {
  const key = fc.constantFrom("", "a", "aa", "ab", "b", "ba", "é", "😀");
  const step = fc.record({
    name: fc.constantFrom("notes", "notes", "other"),
    changes: fc.dictionary(key, fc.option(fc.constantFrom("", "x", "y"), { freq: 2 }), { minKeys: 1 }),
    user: fc.constantFrom("ada", "bob"),
  });
  const property = fc.property(
    fc.array(step, { minLength: 4, maxLength: 8 }),
    fc.constantFrom("", "a"),
    fc.integer({ min: 1, max: 3 }),
    fc.boolean(),
    (steps, prefix, limit, reverse) => {
      const service = new Service(appWith({ browse: everyone }));
      const model = new Map<string, object>();
      const inOrder = <T>(list: T[]): T[] => (reverse ? list.toReversed() : list);
      const moments = steps.map(({ name, changes, user }) => {
        const done = Object.entries(changes).filter(([key, value]) => value !== null || model.has(key));
        const { txId, time } = service.write(name, name === "notes" ? { z: "", ...changes } : { a: user }, user);
        if (name === "notes")
          for (const [key, value] of [["z", ""] as const, ...done])
            if (value === null) model.delete(key);
            else model.set(key, { key, value, txId, bytes: value.length });
        const keys = [...model.keys()].filter((key) => key.startsWith(prefix)).sort();
        const isShown = name === "notes" && (prefix === "" || done.some(([key]) => key.startsWith(prefix)));
        return { txId, time, user, isShown, entries: inOrder(keys).map((key) => model.get(key)) };
      });
      const page = `?${prefix && `prefix=${prefix}&`}limit=${limit}&order=${reverse ? "descending" : "ascending"}`;
      expect(service.all(`/notes${page}`, "entries", "after")).toEqual(moments.at(-1)?.entries);
      for (const { txId, time, entries } of moments) {
        for (const at of [txId, time])
          expect(service.all(`/notes${page}&at=${at}`, "entries", "after")).toEqual(entries);
        const filters: Record<string, (each: (typeof moments)[number]) => boolean> = {
          [`since=${time}`]: (each) => each.time >= time,
          [`until=${time}`]: (each) => each.time < time,
          [`caller=bob&since=${time}&until=${minute(60)}`]: (each) => each.user === "bob" && each.time >= time,
        };
        for (const [filter, fits] of Object.entries(filters)) {
          const wanted = moments.filter((each) => each.isShown && fits(each));
          expect(service.all(`/notes/changes${page}&${filter}`, "transactions", reverse ? "to" : "from")).toMatchObject(
            inOrder(wanted).map(({ txId, user }) => ({ txId, caller: user })),
          );
        }
      }
    },
  );
  await fc.assert(property, { numRuns });
}
