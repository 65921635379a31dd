import { json, map, Store, utf8Text } from "@sealane/kv";

const ships = map("ships", {
  key: utf8Text,
  value: json((value) => value as { port: string }), // or the `parse` of a schema
  indexes: { port: { key: utf8Text, of: (ship) => ship.port } },
});

const tx = new Store([ships]).begin(); // this store keeps the indexes of `ships`
tx.map(ships).put("Vega", { port: "Hamburg" });
tx.map(ships).put("Altair", { port: "Kiel" });
const inKiel = tx.map(ships).entriesBy("port", { prefix: ["Kiel"], limit: 50 });
[...inKiel]; // => [[["Kiel", "Altair"], { port: "Kiel" }]]
