/**
 * Reports why connections between nodes fail. It leaves out what strangers send to the port,
 * because they can cause any number of such failures.
 */
import type { LinkObserver } from "@sealane/transport";
import type { Problems } from "./shared/problems.js";

const ACCEPT = "accept connections from other nodes";

export function linkWatch(problems: Problems): LinkObserver {
  return (event) => {
    if (event.type === "accept-failed") problems.failed(ACCEPT, event.cause);
    else if (event.type === "accepted") problems.worked(ACCEPT);
    else if (event.type === "connected") problems.worked(`connect to node ${event.peer}`);
    else if (event.type !== "closed") return;
    else if (event.reason === "dial-failed" || event.reason === "dial-timeout")
      problems.missed(`connect to node ${event.peer}`, event.cause ?? "its address does not answer");
  };
}
