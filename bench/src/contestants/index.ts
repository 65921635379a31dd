/** The contestants by name. */
import type { Contestant } from "./contestant.js";
import { tlsBest, tlsSimple } from "./mutual-tls.js";
import { rawTcp } from "./raw-tcp.js";
import { sealane, sealaneReconnect } from "./sealane.js";

export const CONTESTANTS = {
  sealane,
  "sealane, known certificate": sealaneReconnect,
  TCP: rawTcp,
  TLS: tlsBest,
  "TLS, simple": tlsSimple,
} satisfies Readonly<Record<string, Contestant>>;

export type ContestantName = keyof typeof CONTESTANTS;
