import { connect } from "sealane/client";
import { startCluster } from "sealane/node/testing";
import consents from "./consents.js";

const cluster = await startCluster({ app: consents, nodes: 1 });
const api = connect<typeof consents>(cluster);
const { txId, status } = await api.call("PUT /consents/:user", { params: { user: "ada" } });
status; // => "committed"
await api.receipt(txId); // throws unless it proves this very transaction
await cluster.stop();
