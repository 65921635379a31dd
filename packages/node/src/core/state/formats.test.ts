import { seqno, view } from "@sealane/wire";
import { encodeInitUnsigned } from "@sealane/wire/channel";
import { Reader } from "@sealane/wire/codec";
import { encodeConsensus, encodeForwardedHeader } from "@sealane/wire/messages";
import { expect, it } from "vitest";
import { LoneCore } from "../../../test/lone-core.js";
import { FORMATS_NEWEST } from "./formats.js";

it("these are the formats 5. If you change one, add a set of formats", () => {
  const node = new LoneCore();
  const [entry] = node.settle().flatMap((output) => (output.type === "append" ? output.entries : []));
  const init = new Reader(
    encodeInitUnsigned({
      ...{ initiator: node.id, responder: node.id, nonce: new Uint8Array(32) },
      ...{ share: new Uint8Array(97), certificate: new Uint8Array(1) },
    }),
  );
  const heartbeat = encodeConsensus({
    ...{ type: "append-entries", seqno: seqno(1), prevSeqno: seqno(1), commitSeqno: seqno(1) },
    ...{ view: view(2), prevView: view(2), viewOfSeqno: view(2) },
  });
  expect({
    formats: FORMATS_NEWEST,
    entryVersion: entry?.bytes[0],
    initKindAndVersion: [init.u64("kind"), init.u64("version")],
    heartbeatBytes: heartbeat.length,
    forwardedFormat: encodeForwardedHeader({ type: "calls", view: view(2) })[8],
  }).toEqual({
    ...{ formats: 5, entryVersion: 1, initKindAndVersion: [16, 2], heartbeatBytes: 97, forwardedFormat: 1 },
  });
});
