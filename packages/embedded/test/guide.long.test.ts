import { runReadme } from "@sealane/tidy/readme";

for (const page of ["embedded", "personal-data"])
  runReadme(new URL(`../../../docs/${page}.md`, import.meta.url), new URL("..", import.meta.url));
