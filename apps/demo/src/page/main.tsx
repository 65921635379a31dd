/** Starts the demo's page in the browser. */
import { applyTheme } from "@sealane/console/ui";
import { render } from "preact";
import { App, loadExplorer } from "./app.js";
import { followMeetings } from "./meeting.js";
import { connect } from "./store.js";

applyTheme();
connect();
followMeetings();
const root = document.getElementById("app");
if (root !== null) render(<App />, root);
// The first paint does not wait for it.
requestIdleCallback(loadExplorer);
