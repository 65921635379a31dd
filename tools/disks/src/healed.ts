/** Judges the files of a service whose faults have ended. */
import { verifyLedger } from "@sealane/ledger";
import { ledgerDirectory } from "@sealane/ledger/files";
import { equalBytes } from "@sealane/wire";
import { DATA_DIR, type Machine } from "./machine.js";
import type { Scene } from "./scene.js";
import type { StoredFile } from "./stored-file.js";

const LEDGER = `${DATA_DIR}/ledger`;
/** A page is checked when it is read, and no reader takes the others. */
const UNCHECKED = /\/pages\.cache|\/part-|\.part$|\.ignored$|\/backed-up$/;

/** @returns what a node has yet to repair, or undefined if all have the same whole files. */
export function unhealed({ machines }: Scene): string | undefined {
  const [model] = machines;
  for (const machine of machines) {
    const { name, node, disk } = machine;
    if (node === undefined || node.state().phase === "pending") return `${name} does not take part`;
    if (node.vitals?.hasScrubFailed !== false) return `${name} says that it is damaged`;
    const chunks = chunksOf(machine);
    const others = model === undefined ? chunks : chunksOf(model);
    if (!chunks.has(`${LEDGER}/ledger_1`) && ![...chunks.keys()].some((path) => path.includes("/ledger_1-")))
      return `${name} lacks its first chunk`;
    for (const path of new Set([...chunks.keys(), ...others.keys()])) {
      const [own, other] = [chunks.get(path), others.get(path)];
      if (own === undefined || other === undefined || own.badAt !== undefined || !equalBytes(own.cached, other.cached))
        return `${name} and ${model?.name} differ in ${path}`;
    }
    for (const [path, file] of disk.names) {
      if (path.endsWith(".aside.ignored")) return `${name} keeps ${path}`;
      const isChecked = path.startsWith(`${DATA_DIR}/`) && !chunks.has(path) && !UNCHECKED.test(path);
      if (isChecked && file.isDamaged) return `${name} has not repaired ${path}`;
    }
  }
  return undefined;
}

/** @returns why the ledger of a node does not verify. */
export async function unverified(machine: Machine): Promise<string | undefined> {
  const { disk, suite } = machine.program();
  const result = await verifyLedger(ledgerDirectory(LEDGER, disk), { suite });
  return result.ok ? undefined : `the ledger of ${machine.name} does not verify: ${result.message}`;
}

function chunksOf({ disk }: Machine): Map<string, StoredFile> {
  return new Map(
    [...disk.names].filter(([path]) => path.startsWith(`${LEDGER}/ledger_`) && !path.endsWith(".ignored")),
  );
}
