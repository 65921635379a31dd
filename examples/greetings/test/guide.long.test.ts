import type { App } from "@sealane/node";
import { startCluster } from "@sealane/node/testing";
import { runWithService } from "@sealane/test-support/readme";

const guide = new URL("../../../docs/applications.md", import.meta.url);
runWithService(guide, new URL("..", import.meta.url), async (load) => {
  const { default: app } = await load<{ default: App }>("bank");
  const users = { ada: { apiKey: "0123", roles: ["teller", "manager"] } };
  process.env.BANK_API_KEY = users.ada.apiKey;
  return startCluster({ app, nodes: 1, users });
});
