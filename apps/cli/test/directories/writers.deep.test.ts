/** Runs each command that writes files on 200 damaged directories. */
import { testWriters } from "./property.js";

testWriters(100, 200);
