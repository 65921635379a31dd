/** Faults that give the host of an attested node a key, a file or a share. */
import type { Fault } from "./plant.js";

function fault(
  name: string,
  what: string,
  ...edits: readonly (readonly [file: string, find: string, replace: string])[]
): Fault {
  return { name: `host: ${name}`, what, edits: edits.map(([file, find, replace]) => ({ file, find, replace })) };
}

const DATA_DIR = "node/src/host/directory/data-dir.ts";
const SURVEY = "node/src/host/directory/survey.ts";
const SNAPSHOTS = "node/src/host/directory/snapshot-store.ts";
const ATTEST = "node/src/host/start/attest.ts";

export const HOST_FAULTS: readonly Fault[] = [
  fault(
    "key from a file",
    "an attested node gets a quote for the key in its directory",
    [
      DATA_DIR,
      "    this.keyFiles =",
      "    this.planted = new KeyFiles(this.#files, environment.suite, this.#problems);\n    this.keyFiles =",
    ],
    [SURVEY, "const { path, keyFiles } = dataDir;", "const { path, planted: keyFiles } = dataDir;"],
    ["node/src/host/start-node.ts", "attestedKeys(attestation, curve)", "attestedKeys(attestation, curve, own?.keys)"],
    [ATTEST, "curve: Curve): Promise<NodeKeys> {", "curve: Curve, found): Promise<NodeKeys> {"],
    [ATTEST, "const keys = newNodeKeys(", "const keys = found ?? newNodeKeys("],
  ),
  fault("follows links", "an attested node follows a link in its directory", [
    DATA_DIR,
    "this.attestation === undefined ? this.environment.disk : confinedDisk(folder)",
    "this.environment.disk",
  ]),
  fault(
    "sends any file",
    "a node sends whatever has the name of a snapshot",
    [
      SNAPSHOTS,
      "if (known === undefined) return undefined;",
      "if (known === undefined) return this.#directory.size(name);",
    ],
    [
      SNAPSHOTS,
      "    if (digests === undefined) throw",
      "    if (digests === undefined) return yield* this.#directory.pieces(name, position, length);\n    if (false) throw",
    ],
  ),
  fault("founder's share", "a member does not notice another encryption key in her name", [
    "operate/src/members/check-consortium.ts",
    "} else if (found !== encryptionKey) {",
    "} else if (false) {",
  ]),
];
