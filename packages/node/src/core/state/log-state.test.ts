import { nativeSuite as suite } from "@sealane/crypto/native";
import { Store } from "@sealane/kv";
import { type NodeId, type Seqno, seqno, utf8, view } from "@sealane/wire";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { SINGLE } from "../../base/tables.js";
import { nodeIdOf } from "./identity.js";
import { LogState } from "./log-state.js";
import { endorsedCertificates, networkNodes, nodeInfos, serviceInfo } from "./tables.js";

const id = nodeIdOf(suite, suite.generateKeyPair("P-384").publicKey);
const ledgerSecrets = [{ from: seqno(1), key: suite.randomBytes(32) }];
const ids = [1, 2, 3].map((digit) => `${digit}`.repeat(64) as NodeId); // 64 hex digits

/** An entry that changes the record of a node, its certificate, or something else. */
const change = fc.record({
  type: fc.constantFrom("record", "certificate", "other"),
  node: fc.constantFrom(...ids),
  status: fc.constantFrom("Pending", "Trusted", "Retired"),
  isGone: fc.boolean(),
});
const [node = id] = ids;
const TRUSTED = { type: "certificate", node, status: "Trusted", isGone: false } as const;
const GONE = { type: "record", node, status: "Retired", isGone: true } as const;
/** Where to go back to, or up to where to commit, from the last committed entry (0) to the last. */
const place = fc.double({ min: 0, max: 1, noNaN: true });
const step = fc.oneof(
  { weight: 3, arbitrary: fc.record({ change }) },
  fc.record({ rollback: place }),
  fc.record({ commit: place }),
);

function writeSetOf({ type, node, status, isGone }: typeof change extends fc.Arbitrary<infer T> ? T : never) {
  const tx = new Store().begin();
  const addresses = { node_address: "n:1", api_address: "n:2" };
  const gone = isGone ? ({ retired_committed: true } as const) : {};
  if (type === "record") tx.map(nodeInfos).put(node, { status, public_key: "", ...addresses, ...gone });
  else if (type === "certificate") tx.map(endorsedCertificates).put(node, "a certificate");
  else tx.map(serviceInfo).put(SINGLE, { cert: "", status: "Open" });
  return tx.writeSet();
}

it("the nodes are always those on record, after any changes, rollbacks and commits", async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 20 }), (steps) => {
      const state = new LogState({ suite, id, ledgerSecrets });
      const { store, ledger } = state;
      const at = (share: number): Seqno =>
        seqno(store.committedSeqno + Math.round(share * (store.lastSeqno - store.committedSeqno)));
      let inView = 1;
      for (const next of steps) {
        if ("change" in next) {
          const writeSet = writeSetOf(next.change);
          state.apply(ledger.append({ view: view(inView), writeSet }), writeSet);
        } else if ("commit" in next) state.compact(store.groupEnd(at(next.commit)));
        else {
          state.rollback(at(next.rollback));
          inView += 1; // no view uses a seqno twice
        }
        expect(state.nodes).toEqual(networkNodes(store.read("latest"), store.read("committed")));
        expect(state.nodes).toBe(state.nodes);
      }
    }),
    // Few random runs commit the last step of a removal.
    { examples: [[[{ change: TRUSTED }, { change: GONE }, { commit: 1 }]]] },
  );
});

it.each([0, 1, 2, 3, 4, 5, 6])("a rollback to entry %i restores its state, with or without a signature", (to) => {
  const state = new LogState({ suite, id, ledgerSecrets });
  const { store, ledger } = state;
  const signer = { view: view(2), nodeId: id, keyPair: suite.generateKeyPair("P-256"), certificatePem: "" };
  const seen = () => {
    const latest = store.read("latest");
    return [store.lastSeqno, latest.maps(), [...latest.entries("ships")], latest.versionOf("ships", utf8("1"))];
  };
  const states = [seen()];
  for (let at = 1; at <= 6; at++) {
    const writeSet = [{ name: "ships", writes: [[utf8(`${at % 3}`), utf8(`${at}`)] as const], removes: [] }];
    const entry =
      at === 3 ? ledger.appendSignature(signer) : { ...ledger.append({ view: view(2), writeSet }), writeSet };
    state.apply(entry, entry.writeSet);
    states.push(seen());
  }
  state.rollback(seqno(to));
  expect(seen()).toEqual(states[to]);
});
