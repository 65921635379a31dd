import { connect, createCredentials, listen } from "sealane/channel/tcp";

const { server, client } = createCredentials("server", "client");
const listener = await listen({ port: 0, credentials: server, peer: ["backup"] }, () => {});
await connect({ port: listener.port, credentials: client, peer: "server" }).catch((error) => error.code); // => "refused"
await listener.close();
