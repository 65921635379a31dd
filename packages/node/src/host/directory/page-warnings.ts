/** An embedded ledger has no log. So a program without an observer hears of surprises here. */
import { safeText } from "@sealane/wire";
import type { NodeEvent } from "../../base/events.js";
import { REPAIR, REPLACE_SNAPSHOT } from "./damage-list.js";
import { PAGES_FILE } from "./page-storage.js";
import { READ_END } from "./read-back.js";

/** @returns an observer that emits warnings of the process. */
export function pageWarnings(folder: string): (event: NodeEvent) => void {
  const warn = (text: string): void => process.emitWarning(safeText(`The ledger in ${folder} ${text}`), "Sealane");
  return (event) => {
    if (event.type === "rebuilding" && event.percent !== undefined) {
      const { percent, stage } = event;
      if (stage === "snapshot") warn(`has loaded ${percent} % of its snapshot. It will then replay the later entries`);
      else warn(`has done ${percent} % of its ${stage ?? "work"} for ${PAGES_FILE}`);
    } else if (event.type === "rebuilding") {
      const what = event.map === undefined ? `builds ${PAGES_FILE}` : `reads all of "${event.map}" for its indexes`;
      warn(`${what}, because ${event.why}. A large ledger takes minutes`);
    } else if (event.type === "repaired") {
      warn(`has repaired ${event.what} from ${event.from}. Check the disk`);
    } else if (event.type === "snapshot-skipped") {
      warn(`opens without the snapshot ${event.name}: ${event.why}`);
    } else if (event.type === "migration" && event.skippedEvents !== undefined) {
      const what = `has skipped its events in the migration "${event.name}", because they never change`;
      warn(`${what}. Your code must still read the old form of ${event.skippedEvents} of them`);
    } else if (event.type === "problem" && event.why !== undefined) {
      if ([READ_END, REPAIR, REPLACE_SNAPSHOT, PAGES_FILE].some((words) => event.what.includes(words)))
        warn(`cannot ${event.what}: ${event.why}`);
    }
  };
}
