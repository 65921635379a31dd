import { connect } from "sealane/client";
import { startCluster } from "sealane/node/testing";
import consents from "./consents.js";

const cluster = await startCluster({ app: consents, nodes: 1 });
const api = connect<typeof consents>(cluster);
await api.call("PUT /consents/:user", { params: { user: "ada" } });
const { verdict } = await api.proof({ endpoint: "/consents/ada/history" });
verdict.fields[1]?.label; // => "Value (number)"
await cluster.stop();
