import { testClientsOf } from "./clients.js";
import { LAST_RELEASE } from "./support.js";

testClientsOf([LAST_RELEASE]);
