/** One direction between two nodes of the in-memory network. */
import type { NodeId } from "@sealane/wire";

/** Stands for one TCP connection. Each frame belongs to the session in which it was sent. */
export interface Session {
  /** Frames that are still on their way are lost. */
  broken: boolean;
  /** The receiver has confirmed that a frame is authentic. */
  authentic: boolean;
}

/** Everything known about one direction of a pair. */
export class DirectedLink {
  readonly from: NodeId;
  readonly to: NodeId;
  session: Session = newSession();
  /** No frame arrives before this time, unless the network reorders it. */
  lastDueMs = 0;
  /** When the last frame leaves the sender. Used only if the bandwidth is limited. */
  freeMs = 0;
  /** Bytes on their way. */
  bufferedBytes = 0;
  framesSent = 0;
  framesReceived = 0;
  // How many frames were dropped, by reason.
  bufferFull = 0;
  noPath = 0;
  tooLarge = 0;

  constructor(from: NodeId, to: NodeId) {
    this.from = from;
    this.to = to;
  }

  /** Ends the session. @param broken - Whether frames on their way are lost. */
  end(broken: boolean): void {
    if (broken) this.session.broken = true;
    // No frame has to wait behind frames that are lost.
    if (this.session.broken) [this.lastDueMs, this.freeMs] = [0, 0];
    this.session = newSession();
    this.bufferedBytes = 0;
  }
}

function newSession(): Session {
  return { broken: false, authentic: false };
}
