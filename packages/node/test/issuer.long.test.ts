/**
 * Callers with tokens of a live issuer. It publishes its keys, disappears, and returns with another
 * key, while the service loses its primary. All nodes must decide alike.
 */
import { createServer } from "node:http";
import { connect } from "@sealane/client";
import { map, utf8Text } from "@sealane/kv";
import { exportJWK, generateKeyPair, SignJWT } from "jose";
import { Agent, fetch } from "undici";
import { expect, onTestFinished, test } from "vitest";
import { defineApp, jwt, type NodeEvent, type RunningNode, read, role, write } from "../src/index.js";
import { startCluster } from "../src/testing.js";

const notes = map("notes", { key: utf8Text, value: utf8Text });

/** An identity provider with OpenID Connect, without TLS because it is on this machine. */
class Issuer {
  #keys: unknown[] | undefined;
  #url = "";

  static async listen(): Promise<Issuer> {
    const issuer = new Issuer();
    const server = createServer(({ url }, response) => {
      const answers = {
        "/.well-known/openid-configuration": { jwks_uri: `${issuer.url}/keys` },
        "/keys": issuer.#keySet,
      };
      const answer = issuer.#keys && answers[url as keyof typeof answers];
      response.statusCode = answer === undefined ? 503 : 200;
      response.end(JSON.stringify(answer));
    });
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    onTestFinished(() => void server.close().closeAllConnections());
    const address = server.address();
    issuer.#url = `http://127.0.0.1:${typeof address === "object" ? address?.port : ""}`;
    return issuer;
  }

  get url(): string {
    return this.#url;
  }

  get #keySet() {
    return { keys: this.#keys };
  }

  /** Publishes a new key instead of all others. @returns what signs tokens with it. */
  async rotate(kid?: string) {
    const { publicKey, privateKey } = await generateKeyPair("ES256");
    this.#keys = [{ ...(await exportJWK(publicKey)), use: "sig", kid }];
    return (audience = "notes", roles = ["editor"], expires = "1h"): Promise<string> =>
      new SignJWT({ roles })
        .setProtectedHeader({ alg: "ES256", ...(kid !== undefined && { kid }) })
        .setIssuer(this.#url)
        .setSubject("ada")
        .setAudience(audience)
        .setExpirationTime(expires)
        .sign(privateKey);
  }

  disappear(): void {
    this.#keys = undefined;
  }
}

test("the ledger has the keys of an issuer, so all nodes decide alike", async () => {
  const issuer = await Issuer.listen();
  const first = await issuer.rotate();
  const app = defineApp({
    name: "notes",
    authenticate: [jwt({ issuer: issuer.url, audience: "notes" })],
    endpoints: {
      "GET /notes/:id": read({
        allow: role("editor"),
        handler: (state, { params }) => ({ is: state.size(params.id) }),
      }),
      "PUT /notes/:id": write({ allow: role("editor"), handler: (tx, { params }) => tx.map(notes).put(params.id, "") }),
    },
  });
  const cluster = await startCluster({ app, nodes: 3 });
  onTestFinished(() => cluster.stop());
  const dispatcher = new Agent({ connect: { ca: cluster.serviceCertificate } });
  onTestFinished(() => dispatcher.destroy());
  let nodes = cluster.nodes;

  const ask = async ({ apiUrl }: RunningNode, token: string, method: "GET" | "PUT"): Promise<number> => {
    // A node answers such a read by itself. A backup forwards a write.
    const url = `${apiUrl}/notes/a${method === "GET" ? "?consistency=serializable" : ""}`;
    const answer = await fetch(url, { method, headers: { authorization: `Bearer ${token}` }, dispatcher });
    await answer.body?.cancel();
    return answer.status;
  };
  /** Asks every node in both ways until all answers are this one. */
  const allAnswer = async (status: number, token: string): Promise<void> => {
    for (const node of nodes)
      for (const method of ["GET", "PUT"] as const) while ((await ask(node, token, method)) !== status);
  };

  await allAnswer(200, await first());
  await allAnswer(401, await first("other"));
  await allAnswer(401, await first("notes", ["editor"], "2 minutes ago"));
  await allAnswer(403, await first("notes", ["reader"]));

  issuer.disappear();
  const primary = nodes.find((node) => node.state().role === "primary");
  nodes = nodes.filter((node) => node !== primary);
  await primary?.stop();
  await allAnswer(200, await first());

  const second = await issuer.rotate();
  await allAnswer(200, await second());
  await allAnswer(401, await first());
  expect(nodes).toHaveLength(2);
});

test("no call fails when an issuer begins to sign with a new key, and a failing issuer shows", async () => {
  const issuer = await Issuer.listen();
  const app = defineApp({
    name: "notes",
    authenticate: [jwt({ issuer: issuer.url, audience: "notes" })],
    endpoints: { "GET /me": read({ allow: role("editor"), handler: (_state, { caller }) => caller.roles }) },
  });
  const events: NodeEvent[] = [];
  const cluster = await startCluster({
    app,
    nodes: 2,
    observer: (event) => event.type === "issuer" && events.push(event),
  });
  onTestFinished(() => cluster.stop());
  const backup = cluster.nodes.find((node) => node.state().role !== "primary");
  const ask = async (token: string, consistency: string, timeoutMs = 60_000) => {
    const headers = () => ({ authorization: `Bearer ${token}` });
    const client = connect({ ...cluster, urls: [backup?.apiUrl ?? ""], headers, timeoutMs });
    return client.call("GET /me", { query: { consistency } }).finally(() => client.close());
  };

  const early = await (await issuer.rotate("early"))();
  issuer.disappear();
  const problem = `${issuer.url}/.well-known/openid-configuration cannot be used: it answered with status 503.`;
  await expect(ask(early, "serializable", 3_000)).rejects.toThrow(problem);
  expect(events[0]).toMatchObject({ issuer: issuer.url, state: "failed", problem });

  // The backup answers the first read by itself, and forwards the second.
  for (const consistency of ["serializable", "linearizable"]) {
    const sign = await issuer.rotate(consistency);
    expect(await ask(await sign(), consistency)).toEqual(["editor"]);
  }
  expect(events.at(-1)).toMatchObject({ state: "fetched" });
  await expect(ask(early, "serializable")).rejects.toMatchObject({ code: "unauthenticated" });
});
