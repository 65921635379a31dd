/** What the tests of followers share: a client, and a webhook that checks its messages. */
import { once } from "node:events";
import { createServer, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { connect } from "@sealane/client";
import { fieldsOf } from "@sealane/wire";
import { Webhook } from "standardwebhooks";
import { onTestFinished } from "vitest";
import type { WatchedNode } from "./support.js";

export const SECRET = `whsec_${Buffer.alloc(32, "s").toString("base64")}`;

export function clientOf({ node }: WatchedNode, headers: Readonly<Record<string, string>> = {}) {
  const { apiUrl, serviceCertificate = "" } = node;
  const client = connect({ urls: [apiUrl], serviceCertificate, headers: () => headers });
  onTestFinished(() => client.close());
  return { client, serviceCertificate };
}

export interface Message {
  readonly id: string;
  readonly txId: string;
  readonly body: string;
  readonly headers: Record<string, string>;
}

/** @param answer - Gets each message whose signature is right. By default it sends 200. */
export async function receiver(answer = (response: ServerResponse, _: Message): unknown => response.end()) {
  const messages: Message[] = [];
  const server = createServer((request, response) => {
    const take = (body: string): void => {
      const headers = request.headers as Record<string, string>; // none of ours is a list
      const { data } = fieldsOf(new Webhook(SECRET).verify(body, headers));
      const message = { id: headers["webhook-id"] ?? "", txId: String(fieldsOf(data).txId), body, headers };
      messages.push(message);
      answer(response, message);
    };
    text(request)
      .then(take)
      .catch(() => response.writeHead(410).end());
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const stop = (): void => {
    server.close();
    server.closeAllConnections();
  };
  onTestFinished(stop);
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/hook?token=hush`, messages, stop };
}
