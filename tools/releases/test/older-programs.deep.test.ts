/** The programs of the older releases run on today's code. */
import { describe } from "vitest";
import { versionsWith } from "../src/release.js";
import { testProgramsOf } from "./programs.js";

describe.each(versionsWith("texts").slice(0, -1))("%s", testProgramsOf);
