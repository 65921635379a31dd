import { testHostileInput } from "./cost-tests.js";

testHostileInput(10_000_000);
