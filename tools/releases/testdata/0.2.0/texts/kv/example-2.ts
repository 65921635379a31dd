import { integer, map, Store, tuple, utf8Text } from "@sealane/kv";

const moves = map("moves", { key: tuple(utf8Text, integer), value: utf8Text });
const tx = new Store().begin();
for (const year of [2024, 2025, 2026]) tx.map(moves).put(["Vega", year], "Hamburg");

tx.map(moves).entries({ prefix: ["Vega"] }); // all moves of this ship, by their number
tx.map(moves).entries({ gt: ["Vega", 2024], limit: 50 }); // the next page after this one
tx.map(moves).entries({ lt: ["Vega", 2026], reverse: true }); // backwards
