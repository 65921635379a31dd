import { testHostileInput } from "./cost-tests.js";

testHostileInput(20_000);
