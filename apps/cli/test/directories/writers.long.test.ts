import { testWriters } from "./property.js";

testWriters(100, 12);
