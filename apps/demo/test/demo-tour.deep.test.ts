/** Takes the live page's tour in a browser, at three widths. */
import { test } from "vitest";
import { takeTour, useBrowser } from "./page.js";

useBrowser();

test.each([390, 768, 1_440])("the tour and all attacks work at a width of %d pixels", (width) => takeTour(width));
