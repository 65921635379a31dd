import { type Client, ClientError } from "@sealane/client";
import { expect, test } from "vitest";
import type { KeyedRecord } from "./pipeline.js";
import { putBatch } from "./put-batch.js";

const { signal } = new AbortController();

function batch(...values: readonly unknown[]): KeyedRecord[] {
  return values.map((value, index) => ({ line: index + 1, key: `k-${index + 1}`, value, bytes: 10 }));
}

function refused(code: ClientError["code"]): ClientError {
  return new ClientError(code, "refused", { retryable: false });
}

/** A client that refuses batches, and the single value "bad". */
function clientOf(refusal: ClientError): Pick<Client, "put" | "putMany"> & { readonly keys: string[] } {
  const keys: string[] = [];
  return {
    keys,
    async putMany() {
      throw refusal;
    },
    async put(key, value) {
      keys.push(key);
      if (value === "bad") throw refused("malformed");
      return { txId: `2.${keys.length}`, status: "committed", created: true };
    },
  };
}

test("each record gets the fate that the service names", async () => {
  const client: Pick<Client, "put" | "putMany"> = {
    ...clientOf(refused("internal")),
    async putMany(records, options) {
      expect([records, options]).toEqual([["k-1", "k-2", "k-3"].map((key) => [key, 0]), { if: "absent", signal }]);
      return [{ result: "written", txId: "2.9" }, { result: "conflict" }, { result: "unchanged", txId: "2.4" }];
    },
  };
  expect(await putBatch(client, batch(0, 0, 0), signal)).toEqual([
    { txId: "2.9" },
    { error: expect.objectContaining({ code: "conflict" }) },
    { txId: "2.4" },
  ]);
});

test("after a refused batch, the records go one by one up to the invalid one", async () => {
  const client = clientOf(refused("malformed"));
  const fates = await putBatch(client, batch(1, 2, "bad", 4), signal);
  expect(fates).toEqual([{ txId: "2.1" }, { txId: "2.2" }, { error: expect.objectContaining({ code: "malformed" }) }]);
  expect(client.keys).toEqual(["k-1", "k-2", "k-3"]);
});

test("a single record that an earlier run has stored is no conflict", async () => {
  const client = (result) => ({ put: () => Promise.reject(refused("conflict")), putMany: async () => [result] });
  expect(await putBatch(client({ result: "unchanged", txId: "2.4" }), batch(1), signal)).toEqual([{ txId: "2.4" }]);
  expect(await putBatch(client({ result: "conflict" }), batch(1), signal)).toMatchObject([
    { error: { code: "conflict" } },
  ]);
});

test("a batch without a quorum fails as a whole", async () => {
  const client = clientOf(refused("no-quorum"));
  await expect(putBatch(client, batch(1, 2), signal)).rejects.toMatchObject({ code: "no-quorum" });
  expect(client.keys).toEqual([]);
});
