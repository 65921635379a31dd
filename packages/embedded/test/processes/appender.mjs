/** Appends to a shared folder until it is killed. It prints each confirmed event. */
import { writeSync } from "node:fs";
import { open } from "../../dist/index.js";

const [folder, name] = process.argv.slice(2);
const say = (step) => writeSync(1, `${JSON.stringify(step)}\n`);
const observer = ({ type }) => type === "role" && say({ holds: true });
const ledger = await open(folder, { as: name, observer, timeoutMs: 120_000, gather: name.slice(1) % 2 === 0 });
let next = 0;
await Promise.all(
  [{}, {}, { prefix: "acme/" }].map(async (options) => {
    for (;;) {
      const count = next++;
      say({ ...(await ledger.append(count, options)), caller: name, count });
    }
  }),
);
