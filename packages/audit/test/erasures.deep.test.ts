import { describe } from "vitest";
import { testDrawnLives } from "./drawn-lives.js";
import { testDrawnShops } from "./drawn-shops.js";
import { useServer } from "./server.js";

describe("forgetting", () => {
  const server = useServer();
  testDrawnLives(server, 100);
  testDrawnShops(server, 100);
});
