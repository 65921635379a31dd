/** What a node that has no core yet asks of the other nodes, and what it gives them. */
import type { EntrySource } from "@sealane/ledger/internal";
import { NODE_FILES } from "@sealane/ledger/names/internal";
import type { SnapshotName } from "@sealane/ledger/snapshot";
import { seqno, view } from "@sealane/wire";
import { countsForMajorities, type NetworkNode, type NetworkState, parseNetworkState } from "@sealane/wire/api";
import { patienceOf } from "../../core/state/config.js";
import { FORMATS_WITH_GAPS } from "../../core/state/formats.js";
import { NOTHING_YET } from "../../core/state/restart.js";
import type { FileEndpoint } from "../api/api-server.js";
import { accepted, askNode } from "../joining/node-client.js";
import { PastClient } from "../past/past-client.js";
import { pastEndpoint } from "../past/past-endpoint.js";
import { isListed, sentEntries } from "../past/sent-entries.js";
import { nodeCopies } from "../repair/node-copies.js";
import type { Keyring } from "../shared/keyring.js";
import { RELEASE } from "../shared/release.js";
import { askerFor, type Site } from "../start/beginning.js";
import { fetchAhead } from "../start/skip-ahead.js";

export interface OtherNodes {
  /** Sends them the entries that this node has intact. */
  readonly endpoint: FileEndpoint;
  readonly sources: readonly EntrySource[];
  /**
   * Whether to stop waiting for a copy of an entry at the end of the ledger. A primary has all that
   * was committed. And if all voters have answered, nobody has that entry.
   * @param silent - The sources that have not answered, by their names.
   */
  areOfNoHelp(silent: ReadonlyMap<string, unknown>): Promise<boolean>;
  /** Stores a snapshot at this entry or later, if a node has one. */
  fetchSnapshot(since: number): Promise<SnapshotName | undefined>;
  /**
   * Writes a new record, once every other voter has said its view (docs/spec/node.md §4.5).
   * @returns the addresses of those that have not. Undefined if there is no other voter.
   */
  replaceRecord(): Promise<readonly string[] | undefined>;
  close(): void;
}

/** @returns undefined if `node.json` names no other node. */
export function otherNodes(site: Site, keyring: Keyring): OtherNodes | undefined {
  const { dataDir, settings, keys, problems } = site;
  const isOther = ({ id, status }: NetworkNode): boolean => id !== keys.id && status === "trusted";
  const listed = keyring.nodes.filter(isOther);
  if (listed.length === 0) return undefined;
  const asker = askerFor(site, keyring, site.signal);
  const client = new PastClient(() => asker);
  const copiesAt = nodeCopies(client);
  /** The service may have got further nodes while this one was down. */
  const addresses = new Set(listed.map(({ apiAddress }) => apiAddress));
  const isTrustedNode = (certificate: Uint8Array | undefined): boolean => isListed(settings.suite, listed, certificate);
  const files = sentEntries(dataDir, () => keyring);

  async function askAll(): Promise<Map<string, NetworkState>> {
    const answers = new Map<string, NetworkState>();
    const ask = (address: string) =>
      askNode(`https://${address}`, asker, { path: "/node/network" }, (answer) => {
        answers.set(address, parseNetworkState(accepted(answer)));
      });
    await Promise.all([...addresses].map(ask));
    for (const { nodes } of answers.values()) for (const node of nodes.filter(isOther)) addresses.add(node.apiAddress);
    return answers;
  }

  const votersIn = (nodes: readonly NetworkNode[]): string[] =>
    nodes.filter((node) => isOther(node) && countsForMajorities(node)).map(({ apiAddress }) => apiAddress);
  const hasPrimary = ({ primary }: NetworkState): boolean => primary !== null && primary !== keys.id;

  return {
    endpoint: pastEndpoint(files, { isTrustedNode }, problems, dataDir.environment.clock),

    get sources() {
      return copiesAt([...addresses]);
    },

    async areOfNoHelp(silent) {
      const isSilent = (address: string): boolean => [...silent.keys()].some((name) => name.endsWith(` ${address}`));
      if (!votersIn(listed).some(isSilent)) return true;
      // A node that has only just come has not been asked for the entries yet.
      return [...(await askAll())].some(([address, answer]) => hasPrimary(answer) && !isSilent(address));
    },

    async fetchSnapshot(since) {
      await askAll();
      const snapshots = await dataDir.openSnapshots();
      const wanted = { apiAddresses: [...addresses], since: seqno(since), bytesMax: Number.POSITIVE_INFINITY };
      const fetched = await fetchAhead(site, { asker, keyring, lastSeqno: () => 0 }, snapshots, wanted);
      if (fetched === undefined) return undefined;
      await snapshots.keep(fetched);
      dataDir.damage.noteRepair(fetched.name.name, "another node");
      return fetched.name;
    },

    async replaceRecord() {
      const answers = await askAll();
      const states = [...answers.values()];
      // Only a node that has a primary is sure to know which nodes were removed.
      const voters = votersIn([...states.flatMap(({ nodes }) => nodes), ...(states.some(hasPrimary) ? [] : listed)]);
      if (voters.length === 0) return undefined;
      const awaited = [...new Set(voters)].filter((address) => !answers.has(address));
      if (awaited.length > 0) return awaited;
      // A candidate stores its view before it asks for votes, so this node has voted in no later
      // one.
      const last = view(Math.max(...states.map((state) => state.view)));
      await dataDir.writeHardState({
        ...NOTHING_YET,
        view: last,
        votedFor: keys.id,
        ...(settings.readLease && { promisedMs: patienceOf(settings.timing) }),
        needs: { formats: FORMATS_WITH_GAPS, release: RELEASE.name },
        hasPeers: true,
        gap: { view: last, had: { view: view(0), seqno: seqno(0) } },
      });
      dataDir.damage.noteRepair(NODE_FILES.state, "the views of the other nodes");
      return [];
    },

    close: () => client.close(),
  };
}
