/** Gives 30,000 generated files to `sealane append`. */
import { testRecordProperties } from "./record-properties.js";

testRecordProperties(10_000);
