import { map, Store, u64, utf8Text } from "@sealane/kv";
import { seqno, view } from "@sealane/wire";

const berths = map("berths", { key: utf8Text, value: u64 });
const store = new Store();

const tx = store.begin();
tx.map(berths).put("Vega", 4);
tx.map(berths).put("Altair", 7);
store.apply(tx.writeSet(), { view: view(2), seqno: seqno(1) });
store.read("latest").map(berths).get("Vega"); // => 4
store.read("committed").map(berths).get("Vega"); // => undefined

store.compact(seqno(1)); // entry 1 is committed
[...store.read("committed").map(berths).entries({ gte: "B" })]; // => [["Vega", 4]]
