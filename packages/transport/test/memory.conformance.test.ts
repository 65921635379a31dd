import { inMemoryNetwork } from "../src/memory/network.js";
import { transportConformance } from "../src/testing/conformance.js";

transportConformance({
  name: "in-memory network",
  create: () => {
    const network = inMemoryNetwork({ random: () => 0.5, addresses: "required" });
    return {
      open: ({ address, ...options }) =>
        Promise.resolve({ transport: network.transport(options), address: address ?? options.self }),
      progress: () => {
        network.advance(network.nextDueMs ?? network.nowMs + 1);
        // lets a test that hangs time out
        return new Promise((resolve) => setImmediate(resolve));
      },
    };
  },
});
