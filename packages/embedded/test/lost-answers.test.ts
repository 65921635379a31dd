/** A real node executes each request, and the line to its client loses the first answer. */
import { once } from "node:events";
import { request } from "node:https";
import { buffer } from "node:stream/consumers";
import { connect } from "@sealane/client";
import { startCluster } from "@sealane/node/testing";
import { expect, onTestFinished, test } from "vitest";
import { all } from "./support.js";

test.each([false, true])("a repeated append or batch runs once, and gets its answer (gather: %s)", async (gather) => {
  const cluster = await startCluster({ public: true, nodes: 1 });
  onTestFinished(() => cluster.stop());
  const lost = new Set();
  async function fetch(url, { method, headers, body }) {
    const sent = request(url, { method, headers, ca: cluster.serviceCertificate, agent: false }).end(body);
    const [answer] = await once(sent, "response");
    const text = await buffer(answer);
    if (method === "POST" && !lost.has(body)) {
      lost.add(body);
      throw new Error("the connection was reset");
    }
    return new Response(text, { status: answer.statusCode, headers: answer.headers });
  }
  const client = connect({ ...cluster, fetch, gather });
  onTestFinished(() => client.close());

  const answers = await Promise.all([1, 2, 3].map(async (value) => ({ value, ...(await client.append(value)) })));
  expect(await all(client.events())).toMatchObject(answers.sort((a, b) => a.key - b.key));
  const { txId } = await client.put("draft", 1);
  const records = [
    { key: "draft", remove: true, if: txId },
    { key: "final", value: 1, if: "absent" },
  ];
  expect(await client.putMany(records, { atomic: true })).toMatchObject([{ result: "written" }, { result: "written" }]);
  expect(lost.size).toBe(gather ? 2 : 4);
});
