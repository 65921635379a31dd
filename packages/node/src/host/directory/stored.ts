/** Reads the files of a node from outside, as the node itself would. The node may run meanwhile. */
import { type LocalDisk, nodeDisk } from "@sealane/ledger/files";
import type { HardState } from "../../core/state/replay.js";
import { KeptFile } from "./kept-file.js";
import { NODE_FILE, type NodeFile } from "./node-files.js";
import { SmallFiles } from "./small-files.js";
import { StateFile } from "./state-file.js";

const NO_LOG = { noteRepair() {} };

/**
 * @returns what `state.json` or its copy says. Undefined if the directory has had neither.
 * @throws NodeError `data-dir-damaged`, FaultError `release-too-old`.
 */
export function storedState(path: string, disk: LocalDisk = nodeDisk): Promise<HardState | undefined> {
  return new StateFile(readOnly(path, disk), NO_LOG, false).find();
}

/**
 * @returns what `node.json` or its copy says. Undefined if both are missing.
 * @throws NodeError `data-dir-damaged`.
 */
export function storedNode(path: string, disk: LocalDisk = nodeDisk): Promise<NodeFile | undefined> {
  return new KeptFile(NODE_FILE, readOnly(path, disk), NO_LOG).find();
}

function readOnly(path: string, disk: LocalDisk): SmallFiles {
  return new SmallFiles(path, disk, () => Promise.reject(new RangeError("only the node writes its files")));
}
