/** The clients that generate load. Each is set up as its documentation says. */
import { connect } from "@sealane/client";
import { Pool } from "undici";
import type { Target } from "../servers/servers.js";
import { etcdOverGrpc } from "./etcd-grpc.js";
import { ETCD_BATCH_MAX, type LoadClient } from "./load-client.js";

/** @param inFlight - How many operations are under way at the same time, at most. */
type Connect = (target: Target, inFlight: number) => LoadClient;

export const CLIENTS = {
  sealane,
  "etcd over gRPC": etcdOverGrpc,
  "etcd over JSON": etcdOverJson,
} satisfies Readonly<Record<string, Connect>>;
export type ClientName = keyof typeof CLIENTS;

function sealane({ url, ca }: Target): LoadClient {
  const client = connect({ urls: [url], serviceCertificate: ca });
  return {
    batchMax: 1_000,
    put: (key, value) => client.put(key, value),
    get: (key) => client.get(key),
    putMany: (records) => client.putMany(records),
    close: () => client.close(),
  };
}

/** The gateway that etcd has for programs without gRPC. Keys and values travel in base64. */
function etcdOverJson({ url, ca, client }: Target, inFlight: number): LoadClient {
  const pool = new Pool(url, { connections: inFlight, connect: { ca, ...client } });
  const ask = async (path: string, question: object): Promise<unknown> => {
    const { statusCode, body } = await pool.request({ method: "POST", path, body: JSON.stringify(question) });
    if (statusCode !== 200) throw new Error(`${path}: ${statusCode} ${await body.text()}`);
    return body.json();
  };
  const pair = (key: string, value: string) => ({ key: btoa(key), value: btoa(value) });
  return {
    batchMax: ETCD_BATCH_MAX,
    put: (key, value) => ask("/v3/kv/put", pair(key, value)),
    get: (key) => ask("/v3/kv/range", { key: btoa(key) }),
    putMany: (records) => ask("/v3/kv/txn", { success: records.map((each) => ({ requestPut: pair(...each) })) }),
    close: () => pool.destroy(),
  };
}
