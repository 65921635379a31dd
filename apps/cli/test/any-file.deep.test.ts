import { testRecordProperties } from "./record-properties.js";

testRecordProperties(10_000);
