/** Starts the page, with a panel for each of the two channels. */
import { runBridge } from "./bridge.js";
import { Panel } from "./panel.js";
import { runWorkers } from "./workers.js";

const between = new Panel({
  name: "Two workers",
  link: "MessagePort",
  about:
    "Each worker creates its own key. This page is the service that issues their certificates. It cannot read their messages.",
  ends: [
    { name: "Worker A", runs: "Web Worker · noble suite" },
    { name: "Worker B", runs: "Web Worker · noble suite" },
  ],
});
const across = new Panel({
  name: "This page and Node",
  link: "WebSocket",
  about: "The process that serves this page issued a certificate for its key. Nodes exchange the same frames over TCP.",
  ends: [
    { name: "Page", runs: "this page · noble suite" },
    { name: "Node", runs: "Node process · native suite" },
  ],
});
document.getElementById("channels")?.append(between.root, across.root);
runWorkers(between).catch((error: unknown) => between.fail(error));
runBridge(across).catch((error: unknown) => across.fail(error));
