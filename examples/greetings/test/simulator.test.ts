import { runReadme } from "@sealane/test-support/readme";

runReadme(new URL("../../../docs/reference/simulator.md", import.meta.url), new URL("..", import.meta.url));
