/** The components that the console and the demo share. Their styles are in `ui.css`. */
export { CopyButton } from "./copy-button.js";
export { bytes, clock, elapsed, shortId, whole } from "./format.js";
export { HealthBar } from "./health-bar.js";
export { Segments } from "./segments.js";
export { applyTheme, Themes } from "./theme.js";
