/** The client does not depend on the node, so its examples meet a real service here. */
import { startCluster } from "@sealane/node/testing";
import { runWithService } from "@sealane/test-support/readme";

const pages = [
  new URL("../../../packages/client/README.md", import.meta.url),
  new URL("../../../docs/reference/client.md", import.meta.url),
];
for (const page of pages)
  runWithService(page, new URL("..", import.meta.url), () =>
    startCluster({ public: true, nodes: 2, electionTimeoutMs: 60_000 }),
  );
