export { default } from "@sealane/test-support/vitest";
