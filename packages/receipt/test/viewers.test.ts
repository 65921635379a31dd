/** The verifier in Python is one file that nothing builds, so it has its own list of viewers. */
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { VIEWER } from "@sealane/receipt/viewer/internal";
import { expect, test } from "vitest";

const digestsIn = (path: string) => readFileSync(new URL(path, import.meta.url), "utf8").match(/\b[0-9a-f]{64}\b/g);

test("verify.py knows the viewers of the earlier releases and of this build, and no other", () => {
  const built = createHash("sha256").update(VIEWER).digest("hex");
  const advice = `After \`pnpm build\`, the last of VIEWERS in packages/verify/verify.py must be ${built}`;
  expect(digestsIn("../../verify/verify.py"), advice).toEqual([...digestsIn("../src/audit-file.ts"), built]);
});
