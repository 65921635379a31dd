/**
 * A program that has nothing to do but its ledger, so only the ledger keeps it alive. It meets one
 * fault, and prints how each of its promises has ended.
 */
import { renameSync, writeSync } from "node:fs";
import { open } from "../../dist/index.js";
import { breakDisk } from "./disk.mjs";
import { migrating } from "./migrating.mjs";

const { folder, fault, phase, after, holderPid, timeoutMs, gather, commit, migrates, closes } = JSON.parse(
  process.argv[2],
);
const say = (line) => writeSync(1, `${JSON.stringify(line)}\n`);
const disk = breakDisk(folder);
let hasStruck = false;

function strike() {
  hasStruck = true;
  if (fault === "suspended" || fault === "killed") process.kill(holderPid, fault === "killed" ? "SIGKILL" : "SIGSTOP");
  else if (fault === "removed" || fault === "replaced") {
    renameSync(folder, `${folder}-away`);
    if (fault === "replaced") renameSync(`${folder}-other`, folder);
  } else disk.fail(fault);
}

/** The fault comes after so many calls to the disk. A guest makes none, so it meets it at once. */
function enter(name) {
  if (name !== phase) return;
  if (after === 0 || holderPid !== undefined) strike();
  else disk.after(after, strike);
}

async function watch(what, promise) {
  const isAfterFault = hasStruck;
  try {
    const value = await promise;
    say({ what, isAfterFault, status: what.startsWith("put") ? value.status : "ok" });
    return value;
  } catch (error) {
    say({ what, hasStruck, status: "failed", code: error.code, message: error.message });
  }
}

function observer() {
  if (fault === "observer" && hasStruck) throw new Error("a bug of the program");
}

// Nothing awaits this function. If the process ends early, the last line is missing.
async function main() {
  enter("open");
  const app = migrates ? migrating : undefined;
  const ledger = await watch("open", open(folder, { timeoutMs, gather, observer, app }));
  if (ledger === undefined) return;
  const put = (key, options) => watch(`put ${key}`, ledger.put(key, key, options));
  await put("first");
  enter("call");
  await Promise.all([put("a"), put("b"), watch("get", ledger.get("first")), watch("proof", ledger.proof("first"))]);
  await put("c");
  enter("close");
  const last = ["x", "y", "z"].map((key) => put(key, { commit }));
  await Promise.all([...last, closes && watch("close", ledger.close())]);
}
void main().then(() => say({ what: "end" }));
