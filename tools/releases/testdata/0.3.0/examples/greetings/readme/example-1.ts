import { connect } from "@sealane/client";
import { greetingsApp } from "@sealane/example-greetings";
import { startCluster } from "@sealane/node/testing";

const cluster = await startCluster({ app: greetingsApp, nodes: 1 });
const api = connect<typeof greetingsApp>(cluster);
await api.call("PUT /greetings/:name", { params: { name: "ada" }, body: { text: "Hello" } });
await api.call("GET /greetings/:name", { params: { name: "ada" } });
// => { name: "ada", text: "Hello", changes: 1 }
await cluster.stop();
