/** Gives ten million inputs to the decoders and routes. */
import { testHostileInput } from "./cost-tests.js";

testHostileInput(10_000_000);
