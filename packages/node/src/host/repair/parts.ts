/** What the scrub and the repairer need of a node that runs. */
import type { FileLedger } from "@sealane/ledger/files";
import type { EntrySource } from "@sealane/ledger/internal";
import type { NodeState } from "@sealane/wire/api";
import type { Input } from "../../core/input.js";
import type { NodeCore } from "../../core/node-core.js";
import type { HeldFiles, PastSite } from "../past/held-files.js";
import type { Keyring } from "../shared/keyring.js";

export type RepairSite = PastSite & { readonly settings: { readonly scrubEveryMs: number } };

export interface RepairedHost {
  readonly core: Pick<NodeCore, "housekeeping" | "isCommittedEntry" | "committedLeaf" | "replication" | "vitals">;
  readonly state: NodeState;
  readonly keyring: Keyring;
  readonly stopping: AbortSignal;
  handle(input: Input): void;
  repairSmallFiles(): Promise<void>;
}

export interface RepairerParts {
  readonly ledger: FileLedger;
  readonly files: HeldFiles;
  /** An embedded ledger has no other nodes. */
  readonly nodesAt: ((apiAddresses: readonly string[]) => readonly EntrySource[]) | undefined;
  readonly isRestart: boolean;
  /** Called when the node may hold other entries than before. */
  onChange(): void;
}
