import { testFlips } from "../../test/flip-tests.js";

// 7 and 8 have no common factor, so this visits each byte, and all positions of a bit.
testFlips(7);
