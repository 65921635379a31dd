/**
 * Attacks the running service as somebody on its network could, and reports how a node refused. All
 * of it really happens: the bytes go to the node, and the reason comes from the node's own log.
 */
import { randomBytes } from "node:crypto";
import { cp, mkdtemp, open, rm } from "node:fs/promises";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ClientError } from "@sealane/client";
import { createServiceIdentity, endorse } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { decodeEntry, entriesFrom, type PlacedEntry, verifyLedger } from "@sealane/ledger";
import { ledgerDirectory } from "@sealane/ledger/files";
import { startNode } from "@sealane/node";
import { concatBytes, NodeId } from "@sealane/wire";
import {
  decodeRecordTrailer,
  encodeInitUnsigned,
  encodeRecordTrailer,
  HANDSHAKE_NONCE_BYTES,
  RECORD_TRAILER_BYTES,
} from "@sealane/wire/channel";
import {
  consensusHeaderBytes,
  encodeFrameHeader,
  FRAME_CHANNEL,
  FRAME_CONSENSUS,
  type FrameType,
} from "@sealane/wire/messages";
import { signBallot } from "../cluster/ballots.js";
import type { Cluster } from "../cluster/cluster.js";
import { demoApp } from "../cluster/demo-user.js";
import type { ObservedEvent } from "../cluster/node-messages.js";
import { LOOPBACK } from "../cluster/ports.js";
import { until } from "../cluster/until.js";
import { receiverOf, type SeenFrame, type Wiretap } from "../cluster/wiretap.js";
import { DemoError } from "../errors.js";
import type { AttackName, AttackView } from "./feed.js";
import { readFrame } from "./frame-parts.js";
import { OldDisk } from "./old-disk.js";

/** Long enough for a busy machine. A refusal normally takes less than 0.2 s. */
const REFUSAL_TIMEOUT_MS = 60_000;
const SIGNATURE_BYTES = 96;
/** The receiver accepts counters in any order, if they are not far behind the newest one. */
const COUNTERS_AHEAD = 1_000;

/** The two nodes of an attack between nodes. */
interface Pair {
  readonly sender: number;
  readonly senderId: NodeId;
  readonly victim: number;
  readonly victimId: NodeId;
}

type Outcome = Omit<AttackView, "attack">;

export class Attacks {
  readonly #cluster: Cluster;
  readonly #wiretap: Wiretap;
  readonly #attacks: Readonly<Record<AttackName, () => Promise<Outcome>>> = {
    replay: () => this.#replay(),
    sender: () => this.#forgeSender(),
    certificate: () => this.#foreignCertificate(),
    flip: () => this.#flipBit(),
    init: () => this.#replayInit(),
    ledger: () => this.#changeLedger(),
    stranger: () => this.#stranger(),
    disk: () => this.#cluster.change(() => new OldDisk(this.#cluster).run()),
  };
  #running: AttackName | "damage" | undefined;

  constructor(cluster: Cluster, wiretap: Wiretap) {
    this.#cluster = cluster;
    this.#wiretap = wiretap;
  }

  /** @throws {DemoError} while disks are swapped, because a change could be lost with them. */
  requireOwnDisks(): void {
    if (this.#running === "disk") throw new DemoError("An attack is swapping the disks. Wait for its end.");
  }

  /** @throws {DemoError} when the attack cannot be made now. */
  async run(attack: AttackName): Promise<AttackView> {
    return { attack, ...(await this.#alone(attack, this.#attacks[attack])) };
  }

  /**
   * Changes one bit of a committed entry, as a failing disk does, and waits for the repair.
   * @throws {DemoError} when no other node could send a good copy.
   */
  damage(victim: number): Promise<void> {
    const cluster = this.#cluster;
    const node = cluster.node(victim);
    return this.#alone("damage", async () => {
      if (!cluster.active.some((other) => other !== victim && !cluster.isCut(other, victim)))
        throw new DemoError("A repair needs two nodes that can talk. Start one first.");
      const directory = join(cluster.dataDir(victim), "ledger");
      const entry = await this.#signedWrite(victim, directory);
      await flipLastBit(directory, entry);
      node.showDamage({ isRepaired: false, text: `One bit of entry ${entry.seqno} is wrong in ${entry.file}.` });
      try {
        const { what, detail } = await this.#event(
          "the node repairs its file",
          [victim],
          ({ group }) => group === "repair",
        );
        node.showDamage({ isRepaired: true, text: `It has repaired ${what} ${detail}.` });
      } catch (error) {
        node.showDamage(null);
        throw error;
      }
    });
  }

  async #alone<T>(name: AttackName | "damage", work: () => Promise<T>): Promise<T> {
    if (this.#running !== undefined) throw new DemoError("Another attack is under way. Wait for its end.");
    this.#running = name;
    try {
      return await work();
    } finally {
      this.#running = undefined;
    }
  }

  async #replay(): Promise<Outcome> {
    const pair = this.#pair();
    const { bytes } = this.#lastRecord(pair);
    const code = await this.#send(pair.victim, [bytes], ["replayed-counter"]);
    return {
      node: pair.victim,
      code,
      done: `We recorded a message from Node ${pair.sender} to Node ${pair.victim}, and sent it once more.`,
      reason: "Each message has a number that its tag protects. The node accepts each number once.",
    };
  }

  async #forgeSender(): Promise<Outcome> {
    const pair = this.#pair();
    const { payload } = this.#lastRecord(pair);
    const headerBytes = consensusHeaderBytes(payload);
    const { keyId, counter } = decodeRecordTrailer(payload.subarray(headerBytes, headerBytes + RECORD_TRAILER_BYTES));
    const trailer = encodeRecordTrailer({ keyId, counter: counter + COUNTERS_AHEAD, tag: randomBytes(16) });
    const forged = frameOf(FRAME_CONSENSUS, pair.senderId, [payload.subarray(0, headerBytes), trailer]);
    const code = await this.#send(pair.victim, [forged], ["bad-tag"]);
    return {
      node: pair.victim,
      code,
      done: `We wrote a message of our own, and put the name of Node ${pair.sender} on it.`,
      reason: `Only Node ${pair.sender} and Node ${pair.victim} have the key that makes a valid tag.`,
    };
  }

  async #foreignCertificate(): Promise<Outcome> {
    const pair = this.#pair();
    const times = { notBefore: new Date(0), notAfter: new Date("9999-12-31T23:59:59Z") };
    const service = createServiceIdentity(suite, { name: "Sealane service", ...times });
    const { publicKey } = suite.generateKeyPair("P-384");
    const certificate = endorse(suite, service, { publicKey, name: pair.senderId, hosts: [LOOPBACK], ...times });
    const init = encodeInitUnsigned({
      initiator: pair.senderId,
      responder: pair.victimId,
      nonce: randomBytes(HANDSHAKE_NONCE_BYTES),
      share: suite.generateKeyPair("P-384").publicKey.point,
      certificate,
    });
    // Nodes check the certificate before the signature (docs/spec/channel.md §3).
    const frame = frameOf(FRAME_CHANNEL, pair.senderId, [init, randomBytes(SIGNATURE_BYTES)]);
    const code = await this.#send(pair.victim, [frame], ["certificate-"]);
    return {
      node: pair.victim,
      code,
      done: `We founded a service of our own, with the same name. It endorsed our key for Node ${pair.sender}.`,
      reason: "A node trusts only certificates that its own service has signed. A name proves nothing.",
    };
  }

  async #flipBit(): Promise<Outcome> {
    this.#pair(); // there are two nodes that talk
    const up = this.#cluster.active;
    let sender: number | undefined;
    this.#wiretap.flipNext((frame) => {
      if (frame.type !== FRAME_CONSENSUS || !up.includes(this.#receiverOf(frame) ?? -1)) return false;
      sender = this.#cluster.indexOf(frame.from);
      return true;
    });
    const codes = ["bad-tag", "entries-digest"];
    const { node, code } = await this.#refusal(up, codes).finally(() => this.#wiretap.flipNext(undefined));
    return {
      node,
      code,
      done: `We changed one bit of a message, on its way from Node ${sender} to Node ${node}.`,
      reason: "The tag no longer fits the bytes. The node drops the message, and the sender repeats what it said.",
    };
  }

  async #replayInit(): Promise<Outcome> {
    const up = this.#cluster.active;
    const old = this.#wiretap.handshakes.findLast((frame) => {
      const read = readFrame(frame);
      if (read?.type !== "handshake" || read.message.kind !== "init") return false;
      return [this.#cluster.indexOf(frame.from), this.#receiverOf(frame)].every((index) => up.includes(index ?? -1));
    });
    const victim = old && this.#receiverOf(old);
    if (old === undefined || victim === undefined)
      throw new DemoError("The demo has not seen an exchange of keys yet.");
    // The first copy may get an answer, which is useless without the private half of the share.
    const code = await this.#send(victim, [old.bytes, old.bytes], ["replayed-init"]);
    return {
      node: victim,
      code,
      done: `We sent the old request for new keys to Node ${victim} again, twice.`,
      reason:
        "An answer needs the secret half of a key share that was wiped long ago, so no new keys come of it. The keys in use stay. The node ignores the second copy.",
    };
  }

  /** It changes a copy, because the node could repair its file before the verifier reads it. */
  async #changeLedger(): Promise<Outcome> {
    const victim = this.#backup() ?? this.#cluster.live();
    const directory = await mkdtemp(join(tmpdir(), "sealane-ledger-"));
    try {
      await cp(join(this.#cluster.dataDir(victim), "ledger"), directory, { recursive: true });
      const entry = await this.#signedWrite(victim, directory);
      await flipLastBit(directory, entry);
      const result = await verifyLedger(ledgerDirectory(directory), { suite });
      if (result.ok)
        throw new DemoError("The verifier has found nothing. That is a fault of Sealane: please report it.");
      return {
        node: victim,
        code: result.code,
        done: `We copied the ledger of Node ${victim}, and changed one bit in ${entry.file}.`,
        reason: `The verifier stops at entry ${result.at.seqno}: ${result.message}. The signed tree covers every byte.`,
      };
    } finally {
      await rm(directory, { recursive: true, force: true });
    }
  }

  /** A node that nobody has invited asks to join, and votes for itself. */
  async #stranger(): Promise<Outcome> {
    const cluster = this.#cluster;
    const serviceCertificate = cluster.serviceCertificate ?? "";
    const dir = await mkdtemp(join(tmpdir(), "sealane-stranger-"));
    const service = { type: "join", url: cluster.node(cluster.live()).apiUrl, serviceCertificate } as const;
    const stranger = await startNode({ dataDir: join(dir, "node"), service, app: demoApp });
    stranger.ready.catch(() => undefined);
    try {
      const asked = async () => {
        // Only the primary knows who asks to join, and it may change meanwhile.
        const { nodes } = await cluster.client(cluster.live()).network();
        return nodes.some(({ id, status }) => id === stranger.nodeId && status === "pending") || undefined;
      };
      await until("the stranger has asked to join", asked, { timeoutMs: REFUSAL_TIMEOUT_MS, signal: cluster.signal });
      const action = { type: "trust-node", nodeId: stranger.nodeId, host: LOOPBACK } as const;
      const ballot = signBallot(suite.generateKeyPair("P-384"), serviceCertificate, action);
      await cluster.client(cluster.live()).ballot(ballot);
    } catch (error) {
      if (!(error instanceof ClientError)) throw error;
      return {
        node: cluster.live(),
        code: error.code,
        done: "A stranger ran the same program, asked to join, and then signed a ballot for itself.",
        reason: `${error.message} It may wait, but it gets no key and no entry.`,
      };
    } finally {
      await stranger.stop();
      await rm(dir, { recursive: true, force: true });
    }
    throw new DemoError("The service has counted the stranger's ballot. That is a fault of Sealane: please report it.");
  }

  /** The last entry with a record that a signature covers. */
  async #signedWrite(node: number, directory: string): Promise<PlacedEntry> {
    const { committed } = this.#cluster.node(node);
    let found: PlacedEntry | undefined;
    for await (const entry of entriesFrom(ledgerDirectory(directory), 1)) {
      if (entry.seqno > committed) break;
      // Signatures and the service's own entries have public maps.
      if (decodeEntry(suite, undefined, entry.bytes).publicMaps.length === 0) found = entry;
    }
    if (found === undefined) throw new DemoError("There is no record in the ledger yet. Write one first.");
    return found;
  }

  #backup(): number | undefined {
    const primary = this.#cluster.live();
    return this.#cluster.active.find((index) => index !== primary && !this.#cluster.isCut(index, primary));
  }

  /** The primary, and a backup that hears it. */
  #pair(): Pair {
    const sender = this.#cluster.live();
    const victim = this.#backup();
    if (victim === undefined) throw new DemoError("This attack needs two nodes that can talk. Start one first.");
    const idOf = (index: number) => NodeId.parse(this.#cluster.node(index).nodeId);
    return { sender, senderId: idOf(sender), victim, victimId: idOf(victim) };
  }

  #lastRecord({ senderId, victim }: Pair): SeenFrame {
    const found = this.#wiretap.records.findLast(
      (frame) => frame.type === FRAME_CONSENSUS && frame.from === senderId && this.#receiverOf(frame) === victim,
    );
    if (found === undefined) throw new DemoError("The nodes have not talked yet. Try again in a moment.");
    return found;
  }

  #receiverOf(frame: SeenFrame): number | undefined {
    return receiverOf(frame, (id) => this.#cluster.indexOf(id));
  }

  /** Sends frames to a node on a connection of our own, and waits for the refusal. */
  async #send(node: number, frames: readonly Uint8Array[], codes: readonly string[]): Promise<string> {
    const refusal = this.#refusal([node], codes).then(({ code }) => code);
    const socket = connect({ host: LOOPBACK, port: this.#cluster.node(node).settings.nodePort });
    socket.on("error", () => undefined); // the node closes the connection after a forgery
    socket.write(concatBytes(...frames));
    return refusal.finally(() => socket.destroy());
  }

  /**
   * Waits until one of the nodes reports that it has refused something.
   * @param codes - The expected reasons, or how they begin.
   */
  async #refusal(nodes: readonly number[], codes: readonly string[]): Promise<Pick<Outcome, "node" | "code">> {
    const isRefusal = ({ group, what }: ObservedEvent) =>
      group === "rejected" && codes.some((code) => what.startsWith(code));
    const { node, what } = await this.#event("a node refuses the attack", nodes, isRefusal);
    return { node, code: what };
  }

  /** Waits for the next such event of one of the nodes. */
  #event(what: string, nodes: readonly number[], matches: (event: ObservedEvent) => boolean) {
    let found: (ObservedEvent & { readonly node: number }) | undefined;
    const unsubscribe = this.#cluster.subscribe({
      changed: () => undefined,
      observed: (node, events) => {
        const event = nodes.includes(node) ? events.find(matches) : undefined;
        found ??= event && { ...event, node };
      },
    });
    const options = { timeoutMs: REFUSAL_TIMEOUT_MS, signal: this.#cluster.signal };
    return until(what, () => found, options).finally(unsubscribe);
  }
}

async function flipLastBit(directory: string, { file, offset, bytes }: PlacedEntry): Promise<void> {
  const handle = await open(join(directory, file), "r+");
  try {
    await handle.write(Uint8Array.of((bytes.at(-1) ?? 0) ^ 1), 0, 1, offset + bytes.length - 1);
  } finally {
    await handle.close();
  }
}

function frameOf(type: FrameType, sender: NodeId, parts: readonly Uint8Array[]): Uint8Array {
  const payload = concatBytes(...parts);
  return concatBytes(encodeFrameHeader(type, sender, payload.length), payload);
}
