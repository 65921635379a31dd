/** Writes random values to a folder, and prints their transactions. It ends when stdin does. */
import { once } from "node:events";
import { open } from "@sealane/embedded";
import { putNotes } from "./notes.mjs";

const [folder, bytes] = process.argv.slice(2);
const ledger = await open(folder, { cacheBytes: 65_536 });
process.stdout.write(JSON.stringify(await putNotes(ledger, bytes)));
await once(process.stdin.resume(), "end");
await ledger.close();
