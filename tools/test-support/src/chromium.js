/**
 * Finds Chromium for browser tests and recordings. Set `CHROMIUM_PATH` if it is in an unusual
 * place.
 */
import { program } from "./programs.js";

/** With these flags, the browser connects only to the page under test. */
const FLAGS = [
  "--no-sandbox",
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
];

export function chromiumLaunch() {
  return { executablePath: program("chromium"), args: FLAGS };
}
