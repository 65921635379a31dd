import { runReadme } from "@sealane/test-support/readme";

for (const page of ["embedded", "personal-data"])
  runReadme(new URL(`../../../docs/${page}.md`, import.meta.url), new URL("..", import.meta.url));
