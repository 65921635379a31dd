/** A follower that resumes from its cursor delivers each later change, or stops with an error. */
import { deepStrictEqual, rejects } from "node:assert";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { followToWebhook } from "@sealane/client/follow";
import { fieldsOf } from "@sealane/wire";
import type { Change, Mark } from "../model.js";
import type { Service } from "../service.js";
import { type Asked, type Check, nowAndThen, transactionOf } from "./promise.js";

const PROMISE = "readers";
/** It protects nothing. */
const SECRET = `whsec_${"A".repeat(32)}`;

export function followers(service: Service): Check {
  const { crypto, model, world } = service;
  let delivered: unknown[] = [];
  let seen: Change[] = [];
  let cursor: string | undefined;
  let mark: Mark | undefined;
  const webhook = createServer((request, response) => {
    json(request).then(
      (body) => {
        delivered.push(fieldsOf(body).data);
        response.end();
      },
      () => response.destroy(),
    );
  });
  // An idle connection that the server closes just then would fail a delivery.
  webhook.keepAliveTimeout = 0;

  async function follow({ client }: Asked): Promise<void> {
    if (!webhook.listening) await once(webhook.listen(0, "127.0.0.1"), "listening");
    const { port } = webhook.address() as AddressInfo; // it listens on TCP
    await followToWebhook(client, {
      serviceCertificate: world.certificate,
      endpoint: "/changes",
      crypto,
      after: seen.at(-1)?.txId,
      watch: false,
      retryForMs: 0,
      url: `http://127.0.0.1:${port}`,
      secret: SECRET,
      cursor: {
        load: async () => cursor,
        async save(saved) {
          cursor = saved;
        },
      },
    });
  }

  async function check(asked: Asked): Promise<void> {
    const all = model.changes(PROMISE);
    delivered = [];
    if (mark !== undefined && model.isRefused(PROMISE, mark)) {
      await rejects(follow(asked), { name: "ContradictionError" }, "the follower has seen changes that are lost");
      // Its operator undoes those, and begins with a new cursor.
      seen = seen.filter((change) => all.includes(change));
      cursor = undefined;
    }
    await follow(asked);
    const next = all.slice(seen.length);
    deepStrictEqual(
      delivered,
      next.map((change) => transactionOf(model, PROMISE, change)),
    );
    seen.push(...next);
    mark = model.mark;
  }

  return {
    check: nowAndThen(service, check),
    look: check,
    async close() {
      webhook.close();
      webhook.closeAllConnections();
    },
  };
}
