/** Gives tests the internal state of a replica, which is private. */
import type { Replica } from "@sealane/consensus";
import { ReplicaState } from "../../../consensus/src/replica-state.js";
import type { StoredEntry } from "../../src/invariants/stored-entry.js";

/** A replica asks its state for its id, and the state shows itself on that occasion. */
let asked: ReplicaState<StoredEntry>;
const { get } = Object.getOwnPropertyDescriptor(ReplicaState.prototype, "id");
Object.defineProperty(ReplicaState.prototype, "id", {
  get() {
    asked = this;
    return get.call(this);
  },
});

export function inside(replica: Replica<StoredEntry>): ReplicaState<StoredEntry> {
  void replica.id;
  return asked;
}
