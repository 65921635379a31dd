import { nativeSuite as suite } from "@sealane/crypto/native";
import { seqno, view } from "@sealane/wire";
import type { AppendEntries } from "@sealane/wire/messages";
import { expect, it } from "vitest";
import { payloadsOf } from "./payloads.js";

it("a heartbeat needs no entries, even if its peer is behind everything in memory", () => {
  // Entries before 100 are only in files.
  const payloads = payloadsOf(suite, { firstSeqno: seqno(100), range: () => undefined, digests: () => undefined });
  const message: AppendEntries = {
    type: "append-entries",
    prevSeqno: seqno(7),
    seqno: seqno(7),
    view: view(3),
    prevView: view(2),
    commitSeqno: seqno(120),
    viewOfSeqno: view(2),
  };
  expect(payloads.of(message)).toEqual({ entries: [], digest: new Uint8Array(32) });
  expect(payloads.of({ ...message, prevSeqno: seqno(6) })).toBeUndefined();
});
