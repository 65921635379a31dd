import { type ConsensusMessage, decodeConsensus, encodeConsensus, seqno, view, WireError } from "@sealane/wire";

const message: ConsensusMessage = {
  type: "append-entries-response",
  view: view(2),
  lastSeqno: seqno(17),
  success: true,
};
const header = encodeConsensus(message);
const decoded = decodeConsensus(header).message;
if (decoded.type !== "append-entries-response" || decoded.lastSeqno !== 17)
  throw new Error("decoding gave another message");

try {
  decodeConsensus(header.subarray(0, 20));
  throw new Error("a cut message was accepted");
} catch (error) {
  if (!(error instanceof WireError) || error.code !== "truncated") throw error;
}
