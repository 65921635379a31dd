/** The messages between the page and a worker. The workers exchange frames on their own port. */
import type { EndEvent } from "../channel-end.js";
import type { Endorsement } from "../identity.js";

export type ToWorker =
  /** Starts the channel. `port` leads to the other worker. */
  | {
      readonly type: "start";
      readonly endorsement: Endorsement;
      readonly port: MessagePort;
      readonly initiates: boolean;
    }
  | { readonly type: "ping"; readonly text: string };

export type FromWorker =
  /** The worker's public key, for its certificate. */
  { readonly type: "key"; readonly spki: Uint8Array } | { readonly type: "event"; readonly event: EndEvent };
