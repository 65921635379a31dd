/** Both layouts of votes cross a channel of version 1 (docs/spec/channel-v1.md §9). */
import { nativeSuite } from "@sealane/crypto/native";
import { concatBytes, seqno, view } from "@sealane/wire";
import {
  type ConsensusMessage,
  consensusHeaderBytes,
  decodeConsensus,
  encodeConsensus,
  FRAME_CONSENSUS,
} from "@sealane/wire/messages";
import { expect, test } from "vitest";
import { establishedPair, makeWorld } from "../harness.js";

const world = makeWorld(nativeSuite, "P-256");
const log = { lastCommittableSeqno: seqno(9), viewOfLastCommittableSeqno: view(2) };
const VOTES = ([0, 1] as const).flatMap((election): ConsensusMessage[] => [
  { type: "request-vote", view: view(3), ...log, election },
  { type: "request-vote-response", view: view(3), granted: true, election },
]);

test.each([
  ["field", [60, 45, 60, 45]],
  ["kinds", [56, 41, 56, 41]],
] as const)("votes in the layout %s arrive, in payloads of %j bytes", (votes, lengths) => {
  const pair = establishedPair({ world, version: 1 });
  const layout = { version: 1, votes } as const;
  const arrived = VOTES.map((message) => {
    const header = encodeConsensus(message, undefined, layout);
    const payload = concatBytes(header, pair.low.seal(header, pair.nowMs) ?? new Uint8Array());
    const opened = pair.high.open(FRAME_CONSENSUS, consensusHeaderBytes(payload, layout), payload, pair.nowMs);
    return [payload.length, opened && decodeConsensus(opened.header, layout).message];
  });
  expect(arrived).toEqual(VOTES.map((message, index) => [lengths[index], message]));
});
