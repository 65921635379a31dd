/** Writes `node.json`. Each write waits for the one before it. */
import { pemEncode } from "@sealane/crypto";
import { type NodeId, parseAddress } from "@sealane/wire";
import type { Keyring } from "../shared/keyring.js";
import type { DataDir } from "./data-dir.js";
import type { NodeFile } from "./node-files.js";

/** The node's id, where it listens, and where others find it. */
export interface Whereabouts extends Pick<NodeFile, "nodeAddress" | "apiAddress" | "node" | "api"> {
  readonly nodeId: NodeId;
}

export class NodeRecord {
  readonly whereabouts: Whereabouts;
  /** The host under which clients find the node. */
  readonly apiHost: string;
  readonly #dataDir: DataDir;
  #last: Promise<void> = Promise.resolve();

  constructor(dataDir: DataDir, whereabouts: Whereabouts) {
    this.#dataDir = dataDir;
    this.whereabouts = whereabouts;
    this.apiHost = parseAddress(whereabouts.apiAddress).host;
  }

  /** Resolves when all writes so far have succeeded or failed. */
  get settled(): Promise<void> {
    return this.#last;
  }

  /** Records that this node waits to be trusted. Resolves when that is durable. */
  noteJoining(serviceCertificate: string, joinUrl: string, fromBeginning: boolean): Promise<void> {
    return this.#write(() => ({ serviceCertificate, joinUrl, ...(fromBeginning && { fromBeginning }), nodes: [] }));
  }

  /**
   * Records the keyring. Resolves when that is durable.
   * @param standing - Called just before the write, because the service may have removed the node
   * while the write waited.
   */
  noteTrusted(
    { service, certificate, nodes, formerServices = [], introduction }: Keyring,
    standing: () => "trusted" | "recovering" | "retired" = () => "trusted",
  ): Promise<void> {
    return this.#write(() => {
      const current = standing();
      return {
        serviceCertificate: pemEncode("CERTIFICATE", service.certificate),
        certificate: pemEncode("CERTIFICATE", certificate),
        ...(introduction !== undefined && { introduction: pemEncode("CERTIFICATE", introduction) }),
        ...(formerServices.length > 0 && {
          formerServices: formerServices.map((der) => pemEncode("CERTIFICATE", der)),
        }),
        ...(current !== "trusted" && { [current]: true as const }),
        nodes: [...nodes],
      };
    });
  }

  #write(describe: () => Omit<NodeFile, keyof Whereabouts | "version">): Promise<void> {
    const { attestation } = this.#dataDir;
    const kind = attestation === undefined ? ({ version: 1 } as const) : ({ version: 2, attestation } as const);
    const written = this.#last.then(() => this.#dataDir.writeNode({ ...kind, ...this.whereabouts, ...describe() }));
    this.#last = written.catch(() => {}); // The caller gets the error.
    return written;
  }
}
