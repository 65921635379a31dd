/** The contestants by name. */
import type { Contestant } from "./contestant.js";
import { tlsBest, tlsSimple } from "./mutual-tls.js";
import { rawTcp } from "./raw-tcp.js";
import { sealane, sealaneEncrypted, sealaneKept, sealanePrograms, sealaneReconnect, sealaneUpload } from "./sealane.js";

export const CONTESTANTS = {
  sealane,
  "to the listener": sealaneUpload,
  "not released": sealaneKept,
  encrypted: sealaneEncrypted,
  "sealane, known certificate": sealaneReconnect,
  "sealane, two programs": sealanePrograms,
  TCP: rawTcp,
  TLS: tlsBest,
  "TLS, simple": tlsSimple,
} satisfies Readonly<Record<string, Contestant>>;

export type ContestantName = keyof typeof CONTESTANTS;
