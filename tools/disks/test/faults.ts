/** Mistakes in the disk code, the page file and the backup. The seeded runs must find each. */
import type { Fault } from "../../../packages/sim/test/mutants/plant.js";

const HOST = "node/src/host/directory";
const REPAIR = "node/src/host/repair";

function fault(
  name: string,
  what: string,
  ...edits: (readonly [file: string, find: string, replace: string])[]
): Fault {
  return { name, what, edits: edits.map(([file, find, replace]) => ({ file: `${file}.ts`, find, replace })) };
}

export const DISK_FAULTS: readonly Fault[] = [
  fault("entries not synced", "a node acknowledges entries that are only in the system's cache", [
    "ledger/src/files/file-ledger",
    "operation.durable)) await chunk?.sync();",
    "operation.durable)) await undefined;",
  ]),
  fault("name not synced", "the name of a new chunk may not outlast a power cut", [
    "ledger/src/files/file-ledger",
    "this.#chunks.push(chunk);\n        this.#directoryDirty = true;",
    "this.#chunks.push(chunk);",
  ]),
  fault("draft not synced", "a file gets its name before its bytes are durable", [
    "ledger/src/files/replace-file",
    "await file.sync();",
    "",
  ]),
  fault("damage taken for a short write", "a damaged last entry leaves no gap", [
    "ledger/src/chunks/scan",
    'mayBeDamaged: rest === "torn"',
    "mayBeDamaged: false",
  ]),
  fault("gap not stored", "a second restart forgets the gap", [
    `${HOST}/state-file`,
    "isClosed, gap, sequence:",
    "isClosed, sequence:",
  ]),
  fault("new chunk not noted", "a start does not miss a last chunk that was deleted", [
    `${HOST}/storage`,
    "isUrgent ||= isInNewChunk();",
    "",
  ]),
  fault("checksum not compared", "a flipped bit in a small file counts as true", [
    `${HOST}/kept-file`,
    "sha256 !== checksumOf(json)",
    "false",
  ]),
  fault("marked vote counts", "a node with a gap votes like any other", [
    "consensus/src/votes",
    "marks.filter((mark) => mark === undefined).length >",
    "marks.length >",
  ]),
  fault("torn nodes never elect", "a power cut of all nodes needs a person", [
    "consensus/src/votes",
    'return marks.length === nodes.length && !marks.includes("known");',
    "return false;",
  ]),
  fault("entries leave unchecked", "a primary sends what its damaged disk has", [
    "node/src/core/peers/message-sender",
    'handleRead, "all");',
    'handleRead, "elsewhere");',
  ]),
  fault("scrub skips entries", "damage of old entries stays unseen", [
    `${REPAIR}/scrub`,
    "state.next = place.first - 1;",
    "state.next = 0;",
  ]),
  fault("scrub skips snapshots", "a damaged snapshot stays", [
    `${REPAIR}/scrub`,
    "for (const { seqno } of bad) damage.loseSnapshot(seqno);",
    "",
  ]),
  fault("repair takes any copy", "an entry is not compared with its signed hash", [
    "ledger/src/chunks/rebuild",
    "each !== undefined && equalBytes(each.leaf, leaf)",
    "each !== undefined",
  ]),
  fault("table not repaired", "a file counts as whole if its entries are", [
    `${REPAIR}/chunk-check`,
    "differenceOf(right, had);",
    "differenceOf(right.slice(0, -1), had);",
  ]),
  fault("start does not wait", "nodes that are all damaged cut off what the others need", [
    "node/src/host/start/repair",
    "lack.cuts === true &&",
    "false &&",
  ]),
  fault("aside files not sent", "a good entry after the cut helps no other node", [
    "node/src/host/past/sent-entries",
    "return good.length > 0 ? good : salvaged(from, through, bytesMax);",
    "return good;",
  ]),
  fault("pages not synced", "a checkpoint rests on pages that a power cut loses", [
    `${HOST}/page-storage`,
    "await promisify(this.#fs.fdatasync)(this.#descriptor);",
    "",
  ]),
  fault("lost page ignored", "a node keeps running after it has lost a page", [
    `${HOST}/page-storage`,
    "this.lost ??= why;\n    this.onLoss();",
    "",
  ]),
  fault("page half written", "a page counts as written although the disk has refused it", [
    `${HOST}/page-storage`,
    "this.#problems.failed(WRITE, cause);\n      return false;\n    }\n  }\n\n  discardFrom",
    "return true;\n    }\n  }\n\n  discardFrom",
  ]),
  fault("backup hides what it leaves out", "a backup succeeds without the entries whose commit is not noted", [
    "operate/src/backup/back-up-to",
    "if (leftOut !== undefined) {\n    const what",
    "if (false) {\n    const what",
  ]),
  fault("backup ignores a loss", "a backup succeeds although its node has lost entries", [
    "operate/src/backup/back-up-to",
    "if (loss !== undefined && lostByNode === undefined && !lacksState)",
    "if (false)",
  ]),
  fault("restore ignores a loss", "a restore from a node's directory succeeds without its lost entries", [
    "operate/src/backup/prepare-restore",
    "if (what !== undefined)",
    "if (false)",
  ]),
];
