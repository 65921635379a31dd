import { formatAddress, parseAddress } from "@sealane/wire";
import { tcp } from "../src/tcp/tcp-transport.js";
import { transportConformance } from "../src/testing/conformance.js";
import { OWN_HOST } from "./support/tcp-world.js";

transportConformance({
  name: "TCP",
  create: () => ({
    open: async ({ address, ...options }) => {
      const listen = address === undefined ? { host: OWN_HOST, port: 0 } : parseAddress(address);
      const transport = await tcp({ ...options, listen, dialBackoff: { minMs: 1, maxMs: 20 } });
      return { transport, address: formatAddress(transport.address) };
    },
    progress: () => new Promise((resolve) => setImmediate(resolve)),
  }),
});
