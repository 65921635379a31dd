import { map, Store, u64, utf8Text } from "@sealane/kv";
import { seqno, view } from "@sealane/wire";

const berths = map("berths", { key: utf8Text, value: u64 });
const store = new Store();

const tx = store.begin();
tx.map(berths).put("Vega", 4);
store.apply(tx.writeSet(), { view: view(2), seqno: seqno(1) });

if (store.read("latest").map(berths).get("Vega") !== 4) throw new Error("applied, so it is the latest state");
if (store.read("committed").map(berths).has("Vega")) throw new Error("not committed yet");
store.compact(seqno(1));
if (!store.read("committed").map(berths).has("Vega")) throw new Error("committed now");
