import { testWriters } from "./property.js";

testWriters(1, 2);
