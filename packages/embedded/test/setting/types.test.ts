import { expectTypeOf, test } from "vitest";
import { z } from "zod";
import { connect, open } from "../../src/index.js";

declare const variable: string | undefined;

test("`connect` gives the types of `open`", () => {
  const schema = z.object({ total: z.number() });
  const before = () => open("./ledger", { schema, as: "ada" });
  const after = () => connect(variable, { schema, as: "ada" });
  expectTypeOf<ReturnType<typeof after>>().toExtend<Awaited<ReturnType<typeof before>>>();
  // @ts-expect-error The schema wants a number.
  void (() => after().log("acme").append({ total: "900" }));
  // @ts-expect-error A service keeps its own backup.
  void (() => connect(variable, { backup: "./backup" }));
});
