import { testFlips } from "./flip-tests.js";

testFlips(1);
