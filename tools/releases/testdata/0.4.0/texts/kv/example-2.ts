import { integer, map, Store, tuple, utf8Text } from "@sealane/kv";

const moves = map("moves", { key: tuple(utf8Text, integer), value: utf8Text });
const tx = new Store().begin();
for (const year of [2024, 2025, 2026]) tx.map(moves).put(["Vega", year], "Hamburg");

const years = (range: object) => Array.from(tx.map(moves).entries(range), ([[, year]]) => year);
years({ prefix: ["Vega"] }); // => [2024, 2025, 2026]
years({ gt: ["Vega", 2024], limit: 1 }); // => [2025]
years({ lt: ["Vega", 2026], reverse: true }); // => [2025, 2024]
