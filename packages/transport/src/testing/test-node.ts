/**
 * A node for tests, which records what its transport delivers and reports.
 */
import { NodeId } from "@sealane/wire";
import type { Frame, FrameHandler, LinkEvent, LinkState, Transport } from "../transport.js";

export interface TransportUnderTest {
  readonly transport: Transport;
  /** The address that other nodes pass to `setPeer`. */
  readonly address: string;
}

export interface OpenOptions {
  readonly self: NodeId;
  readonly onFrame: FrameHandler;
  readonly onLink: (event: LinkEvent) => void;
  readonly frameBytesMax?: number;
  readonly unprovenFrameBytesMax?: number;
  readonly bufferBytesMax?: number;
  /** Listens at this address again, like a restarted node. */
  readonly address?: string;
}

/** Makes transports that can reach each other. */
export interface TransportFixture {
  open(options: OpenOptions): Promise<TransportUnderTest>;
  /** Waits for one turn of the event loop, or moves the virtual time one step on. */
  progress(): Promise<void>;
}

export interface TransportFactory {
  readonly name: string;
  create(): TransportFixture;
}

export class TestNode {
  readonly id: NodeId;
  readonly received: Frame[] = [];
  readonly events: LinkEvent[] = [];
  /** The frame handler. A test can replace it. */
  verdict: FrameHandler = () => "unproven";
  #underTest: TransportUnderTest | undefined;

  constructor(id: NodeId) {
    this.id = id;
  }

  get transport(): Transport {
    return this.#opened().transport;
  }

  get address(): string {
    return this.#opened().address;
  }

  async open(fixture: TransportFixture, options: Partial<OpenOptions> = {}): Promise<this> {
    this.#underTest = await fixture.open({
      self: this.id,
      onFrame: (borrowed) => {
        const frame = { ...borrowed, payload: borrowed.payload.slice() };
        this.received.push(frame);
        return this.verdict(frame);
      },
      onLink: (event) => this.events.push(event),
      ...options,
    });
    return this;
  }

  link(peer: NodeId): LinkState | undefined {
    return this.transport.peers().find((link) => link.peer === peer);
  }

  happened(type: LinkEvent["type"]): LinkEvent[] {
    return this.events.filter((event) => event.type === type);
  }

  #opened(): TransportUnderTest {
    if (this.#underTest === undefined) throw new TypeError("open the node first");
    return this.#underTest;
  }
}

/** A node id for tests: 64 times the same hex digit. */
export function testId(digit: string): NodeId {
  return NodeId.parse(digit.repeat(64));
}
