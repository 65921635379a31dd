import { Auditor, connect, Proofs } from "@sealane/client";
import { expect, test } from "vitest";
import { all, temporary, warnings } from "./support.js";

test("the calls of a log refuse an option or a value that they do not know", async () => {
  const ledger = await temporary();
  const calls = {
    append: [(options) => ledger.append(1, options), { caller: "ada" }, { prefix: [] }, { prefix: "a/b/c/d/e/" }],
    events: [
      (options) => all(ledger.events(options)),
      ...[
        { user: "ada" },
        { as: "ada" },
        { caller: null },
        { caller: "" },
        { caller: [] },
        { prefix: "acme" },
        { newestFirst: "yes" },
      ],
      ...[
        { limit: "5" },
        { limit: -1 },
        { from: "2030-01-01" },
        { to: new Date("never") },
        { from: new Date(2), to: new Date(1) },
      ],
    ],
    report: [
      (options) => ledger.report(options),
      { since: new Date() },
      { as: "ada" },
      { caller: "ada" },
      { title: " " },
      { checkpoints: "log" },
      { onPage: 1 },
    ],
    putMany: [(options) => ledger.putMany([{ key: "a", value: 1 }], options), { allOrNothing: true }, { atomic: "no" }],
  };
  for (const [name, [call, ...wrong]] of Object.entries(calls)) {
    for (const options of [...wrong, "ada", new Date(), new URLSearchParams("prefix=a/")])
      await expect(call(options), `${name} ${JSON.stringify(options)}`).rejects.toMatchObject({ code: "malformed" });
  }
  expect(await all(ledger.list())).toEqual([]);
});

test("every call refuses an option that it does not have, and does nothing", async () => {
  const heard = warnings();
  const ledger = await temporary();
  const { txId } = await ledger.put("a", 1, { if: "absent", commit: "committed", as: "ada" });
  const proofs = new Proofs(ledger);
  await all(proofs.history("a", { newestFirst: true, pageSize: 1 }));
  await all(ledger.changes({ prefix: "a", after: txId }));
  await proofs.verify((await ledger.proof("a", { at: txId, callers: true })).proof, { level: "asserted" });
  await new Auditor(ledger).consistency(txId);
  connect({ urls: ["https://127.0.0.1:1"], nodes: [], memberKey: "", stop() {} }).close();
  expect(heard).toEqual([]);

  const firsts = {
    put: ["a", 1],
    putMany: [[]],
    get: ["a"],
    remove: ["b"],
    proof: ["a"],
    history: ["a"],
    call: ["GET /records"],
  };
  for (const name of ["status", "waitForCommit", "receipt", "entry"]) firsts[name] = [txId];
  for (const name of ["list", "changes", "entries", "state", "network", "governance"]) firsts[name] = [];
  for (const [name, given] of Object.entries(firsts)) {
    const call = async () => {
      const result = ledger[name](...given, { limit: "secret" });
      await (result.next ? all(result) : result);
    };
    const message = expect.stringMatching(`^${name} has no option "limit"\\. It has (?!.*secret)`);
    await expect(call()).rejects.toMatchObject({ code: "malformed", message });
  }
  await expect(ledger.put("a", 2, { commit: "asnyc" })).rejects.toThrow('"commit" of put');
  await expect(ledger.putMany([["a", 3, "more"]])).rejects.toMatchObject({ code: "malformed" });
  await expect(ledger.putMany([["a", 4, { if: txId }]])).rejects.toMatchObject({ code: "malformed" });
  expect(() => connect({ urls: ["https://127.0.0.1:1"], headers: {} })).toThrow("must be a function");
  expect(() => connect({ urls: ["https://127.0.0.1:1"], timeout: 5 })).toThrow('no option "timeout"');
  await expect(new Auditor(ledger).check({ at: 1 })).rejects.toThrow('no option "at"');
  await expect(temporary({ checkpoints: { timestamps: [] } })).rejects.toThrow('no option "timestamps"');
  expect((await ledger.get("a")).value).toBe(1);
});
