/** Makes 3,200 runs of bare replicas that lose acknowledged entries. */
import { seeds } from "../support.js";
import { testGaps } from "./gaps.js";

testGaps(seeds(100));
