/** Measures a channel and its transport. */
import { makeIdentities } from "../contestants/identity.js";
import type { Section } from "../measure/report.js";
import { benchHandshakes } from "./handshakes.js";
import { benchReceivers, benchStreams } from "./streams.js";

const IDENTITIES = 5;

/** @param onlyStream - Leaves out everything but the first stream. */
export async function* benchChannel(quick: boolean, onlyStream: boolean): AsyncGenerator<Section> {
  const effort = quick
    ? { rounds: 3, megabytes: 32, roundTrips: 8_000 }
    : { rounds: 7, megabytes: 100, roundTrips: 20_000 };
  yield benchStreams(makeIdentities(2), effort, onlyStream);
  if (onlyStream) return;
  yield benchReceivers(makeIdentities(IDENTITIES), effort);
  yield benchHandshakes(
    makeIdentities(2),
    quick ? { rounds: 3, count: 8, watched: 9 } : { rounds: 7, count: 20, watched: 21 },
  );
}
