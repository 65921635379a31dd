import { expect, it } from "vitest";
import {
  PLACE_MS_MIN,
  SENDING_MAX,
  SENDING_OF_SENDER_MAX,
  type SendingPlace,
  SendingPlaces,
} from "./sending-places.js";

const known = true;
const stranger = false;

/** Each place has another sender. The place with index `i` has sent `i` bytes. */
async function fullPlaces(isKnown = stranger): Promise<{ places: SendingPlaces; taken: SendingPlace[] }> {
  const places = new SendingPlaces();
  const taken: SendingPlace[] = [];
  for (let index = 0; index < SENDING_MAX; index++) {
    const place = places.take(`sender ${index}`, isKnown, 0);
    if (place === undefined) throw new Error("there must be a free place");
    taken.push(place);
    for await (const _ of place.count(bytes(index)));
  }
  return { places, taken };
}

async function* bytes(count: number): AsyncGenerator<Uint8Array, void, undefined> {
  yield new Uint8Array(count);
}

const lost = (taken: readonly SendingPlace[]): number[] =>
  taken.flatMap(({ lost }, index) => (lost.aborted ? [index] : []));

it("the slowest stranger loses its place, but not before its time is up", async () => {
  const { places, taken } = await fullPlaces();
  expect(places.take("newcomer", stranger, PLACE_MS_MIN - 1)).toBeUndefined();
  expect(places.take("newcomer", stranger, PLACE_MS_MIN)).toBeDefined();
  expect(lost(taken)).toEqual([0]);
  expect(places.take("another", stranger, PLACE_MS_MIN)).toBeDefined();
  expect(lost(taken)).toEqual([0, 1]);
});

it("a node for which members have signed gets a place at once, and keeps it from strangers", async () => {
  const { places, taken } = await fullPlaces();
  expect(places.take("joiner", known, 0)).toBeDefined();
  expect(lost(taken)).toEqual([0]);
  const signedFor = await fullPlaces(known);
  expect(signedFor.places.take("newcomer", stranger, PLACE_MS_MIN)).toBeUndefined();
  expect(lost(signedFor.taken)).toEqual([]);
});

it("a member who signs for many keys cannot block the nodes of other members", async () => {
  const { places, taken } = await fullPlaces(known);
  expect(places.take("joiner", known, PLACE_MS_MIN - 1)).toBeUndefined();
  expect(places.take("joiner", known, PLACE_MS_MIN)).toBeDefined();
  expect(lost(taken)).toEqual([0]);
  taken[7]?.free();
  expect(places.take("stranger", stranger, PLACE_MS_MIN)).toBeDefined();
  // The stranger loses its place.
  expect(places.take("another joiner", known, PLACE_MS_MIN)).toBeDefined();
  expect(lost(taken)).toEqual([0]);
});

it("the requests of one sender compete only for its share of the places", () => {
  const places = new SendingPlaces();
  const own = Array.from({ length: SENDING_OF_SENDER_MAX }, () => places.take("one", stranger, 0));
  expect(places.take("one", stranger, 0)).toBeUndefined();
  expect(places.take("one", known, 0)).toBeDefined();
  const other = places.take("other", stranger, 0);
  expect(places.take("one", stranger, PLACE_MS_MIN)).toBeDefined();
  expect([own.filter((place) => place?.lost.aborted).length, other?.lost.aborted]).toEqual([1, false]);
});

it("a free place is used again", async () => {
  const { places, taken } = await fullPlaces();
  taken[3]?.free();
  expect(places.take("newcomer", stranger, 0)).toBeDefined();
  expect(places.take("newcomer", stranger, 0)).toBeUndefined();
});
