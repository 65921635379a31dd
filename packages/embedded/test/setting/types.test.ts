import { expectTypeOf, test } from "vitest";
import { z } from "zod";
import { connect, open } from "../../src/index.js";

test("`connect` gives the types of `open`", () => {
  const schema = z.object({ total: z.number() });
  const before = () => open("./ledger", { schema, as: "ada" });
  const after = () => connect(process.env.AUDIT_LOG, { schema, as: "ada" });
  expectTypeOf<ReturnType<typeof after>>().toExtend<Awaited<ReturnType<typeof before>>>();
  // @ts-expect-error The schema wants a number.
  void (() => after().log("acme").append({ total: "900" }));
  // @ts-expect-error A service keeps its own backup.
  void (() => connect(process.env.AUDIT_LOG, { backup: "./backup" }));
});
