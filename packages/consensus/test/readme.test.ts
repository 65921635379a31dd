import { runReadme } from "@sealane/test-support/readme";

runReadme(new URL("../README.md", import.meta.url));
