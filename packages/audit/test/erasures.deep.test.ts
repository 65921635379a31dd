import { describe } from "vitest";
import { testDrawnLives } from "./drawn-lives.js";
import { useServer } from "./server.js";

describe("forgetting", () => testDrawnLives(useServer(), 100));
