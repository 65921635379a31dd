import { testClients } from "./client-tests.js";

testClients({ single: 25, gathered: 60 });
