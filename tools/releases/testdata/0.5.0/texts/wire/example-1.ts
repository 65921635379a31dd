import { view, WireError } from "@sealane/wire";
import { type ConsensusMessage, decodeConsensus, encodeConsensus } from "@sealane/wire/messages";

const vote: ConsensusMessage = { type: "request-vote-response", view: view(2), granted: true, election: 1 };
const bytes = encodeConsensus(vote);
decodeConsensus(bytes).message.type; // => "request-vote-response"

try {
  decodeConsensus(bytes.subarray(0, 20)); // one byte is missing
} catch (error) {
  if (error instanceof WireError) error.code; // => "truncated"
}
