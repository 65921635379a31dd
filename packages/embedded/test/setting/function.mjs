// A short-lived function. It appends each line of its input, and never calls `close`.
import { createInterface } from "node:readline";
import { connect } from "../../dist/index.js";

const ledger = connect(process.env.AUDIT_LOG, JSON.parse(process.argv[2]));
for await (const line of createInterface(process.stdin)) {
  const result = await ledger.append(line).catch(({ code, message }) => ({ code, message }));
  process.stdout.write(`${JSON.stringify(result)}\n`);
}
