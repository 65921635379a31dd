/** Writes random values to a folder, and prints their transactions. It ends when stdin does. */
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { open } from "@sealane/embedded";

const [folder, count, bytes] = process.argv.slice(2);
const ledger = await open(folder, { cacheBytes: 65_536 });
const ids = [];
for (let index = 0; index < count; index++)
  ids.push((await ledger.put(`note-${index % 40}`, randomBytes(bytes / 2).toString("hex"))).txId);
process.stdout.write(JSON.stringify(ids));
await once(process.stdin.resume(), "end");
await ledger.close();
