/** Starts the console's page in the browser. */
import { render } from "preact";
import { applyTheme } from "../ui/theme.js";
import { App } from "./app.js";
import { followAddress } from "./route.js";

applyTheme();
followAddress();
const root = document.getElementById("app");
if (root !== null) render(<App />, root);
