import { expect, test } from "vitest";
import { isSelfContained } from "./self-contained.js";

const größe = Math.random();

test.each([
  "(ship) => ship.port",
  "e=>e.port",
  "({ owner }) => owner",
  "({owner:e},t)=>[e,t]",
  "(value, key) => [value.tags?.length, key[0]]",
])("%s needs nothing else", (source) => expect(isSelfContained(source)).toBe(true));

test.each([
  "(v) => v.amount > LIMIT",
  "v=>v[field]",
  "(v) => { if (v.a) { const owner = v.a; return owner; } return owner; }",
  "(v) => Number.parse(v)",
  "(v) => String(v.a)",
  "(v) => v.name.normal()",
  "(v) => of",
  "(v) => normal(v.name)",
  "(v) => [...extra]",
  "(v) => v.a ? other : v.b",
  "(v, limit = LIMIT) => limit",
  "({ [field]: found }) => found",
  "({ port: name }) => port",
  String((v) => `'${größe}' ${v}`),
  "(v) => /'/.test(v) ? hidden : /'/",
  "of(v) { return this.limit; }",
  "portOf(v) { return portOf; }",
  "(v) => new Date(v.at).getFullYear()",
  "function () { [native code] }",
])("%s may depend on more", (source) => expect(isSelfContained(source)).toBe(false));
