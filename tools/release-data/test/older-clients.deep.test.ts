/** The clients and the commands of the older releases work with today's nodes. */
import { testClientsOf } from "./clients.js";
import { OLDER_RELEASES } from "./support.js";

testClientsOf(OLDER_RELEASES);
