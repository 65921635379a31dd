/** etcd's own protocol, through the official gRPC library. All operations share one connection. */
import { fileURLToPath } from "node:url";
import { type Client, credentials, loadPackageDefinition, type ServiceClientConstructor } from "@grpc/grpc-js";
import { loadSync } from "@grpc/proto-loader";
import type { Target } from "../servers/servers.js";
import { ETCD_BATCH_MAX, type LoadClient } from "./load-client.js";

const PROTO = fileURLToPath(new URL("../../src/load/etcd.proto", import.meta.url));

type MethodName = "range" | "put" | "txn";
type Method = (request: object, done: (error: Error | null, answer: unknown) => void) => void;

export function etcdOverGrpc({ url, ca, client }: Target): LoadClient {
  const { etcdserverpb } = loadPackageDefinition(loadSync(PROTO, { longs: Number }));
  const { KV } = etcdserverpb as { KV: ServiceClientConstructor }; // the service in that file
  const trust = credentials.createSsl(
    Buffer.from(ca),
    client && Buffer.from(client.key),
    client && Buffer.from(client.cert),
  );
  // The certificate is also for this name. TLS has no names for addresses.
  const options = { "grpc.ssl_target_name_override": "localhost" };
  const kv = new KV(new URL(url).host, trust, options) as unknown as Client & Record<MethodName, Method>; // see the file
  const ask = (method: MethodName, request: object): Promise<unknown> =>
    new Promise((resolve, reject) => {
      kv[method](request, (error, answer) => (error === null ? resolve(answer) : reject(error)));
    });
  const pair = (key: string, value: string) => ({ key: Buffer.from(key), value: Buffer.from(value) });
  return {
    batchMax: ETCD_BATCH_MAX,
    put: (key, value) => ask("put", pair(key, value)),
    get: (key) => ask("range", { key: Buffer.from(key) }),
    putMany: (records) => ask("txn", { success: records.map((each) => ({ requestPut: pair(...each) })) }),
    close: () => kv.close(),
  };
}
