/** The client does not depend on the node, so its README meets a real service here. */
import { startCluster } from "@sealane/node/testing";
import { runWithService } from "@sealane/test-support/readme";

const readme = new URL("../../../packages/client/README.md", import.meta.url);
runWithService(readme, new URL("..", import.meta.url), () => startCluster({ nodes: 2, electionTimeoutMs: 60_000 }));
