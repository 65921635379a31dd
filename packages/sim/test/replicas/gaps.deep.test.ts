import { seeds } from "../support.js";
import { testGaps } from "./gaps.js";

testGaps(seeds(100));
