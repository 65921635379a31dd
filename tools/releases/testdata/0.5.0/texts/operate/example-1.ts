import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { openStore } from "@sealane/operate/store";

const store = await openStore(await mkdtemp(join(tmpdir(), "store-")));
await store.write("notes/first", new TextEncoder().encode("hello"));
const files = await store.list(["notes/"]);
files.map(({ name, size }) => [name, size]); // => [["notes/first", 5]]

await rm(store.location, { recursive: true });
