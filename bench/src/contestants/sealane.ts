/**
 * Sealane through `connect` and `listen`, as the README of `@sealane/channel` uses them. The source
 * listens, as it does for the other contestants. A batch is one message, and the sink checks every
 * byte of it.
 */
import { type Connection, type ConnectionOptions, connect, listen } from "@sealane/channel/tcp";
import { type Contestant, CREDIT, type Endpoint, type Handlers, HOST, type Link, type Shaker } from "./contestant.js";
import type { Identity } from "./identity.js";
import { Coalescer, ItemReader } from "./items.js";
import { shakers } from "./sealane-handshakes.js";
import { Gathering } from "./sockets.js";

interface Form {
  /** How a batch travels. A released bulk gives its memory back, and a kept one does not. */
  readonly batch: "released" | "kept" | "encrypted";
  readonly listener: "source" | "sink";
}

export const sealane: Contestant = contestant({ batch: "released", listener: "source" });
export const sealaneKept: Contestant = contestant({ batch: "kept", listener: "source" });
export const sealaneEncrypted: Contestant = contestant({ batch: "encrypted", listener: "source" });
export const sealaneUpload: Contestant = contestant({ batch: "released", listener: "sink" });
export const sealaneReconnect: Contestant = { ...sealane, openShaker: shakers(true) };

export const sealanePrograms: Contestant = { ...sealane, openShaker: openProgram };

function contestant(form: Form): Contestant {
  return {
    open: async (self, role) => (role === form.listener ? openListener(self, form) : openDialler(self, form)),
    openShaker: shakers(false),
  };
}

async function openListener(self: Identity, form: Form): Promise<Endpoint> {
  const connections = new Gathering<Connection>();
  const listener = await listen({ ...optionsOf(self), port: 0 }, (connection) => connections.put(connection));
  return {
    port: listener.port,
    connect: async (peers, handlers) =>
      (await connections.first(peers.length)).map((connection, peer) => linkOf(connection, form, handlers(peer))),
    close: () => listener.close(),
  };
}

function openDialler(self: Identity, form: Form): Endpoint {
  let connections: readonly Connection[] = [];
  return {
    port: 0,
    async connect(peers, handlers) {
      connections = await Promise.all(peers.map(({ id, port }) => connect({ ...optionsOf(self), port, peer: id })));
      return connections.map((connection, peer) => linkOf(connection, form, handlers(peer)));
    },
    close: async () => void (await Promise.all(connections.map((connection) => connection.close()))),
  };
}

/** Two programs that meet for the first time. Each call of `connect` reads its credentials too. */
async function openProgram(self: Identity, role: "source" | "sink"): Promise<Shaker> {
  const options = optionsOf(self);
  const listener = role === "source" ? await listen({ ...options, port: 0 }, () => undefined) : undefined;
  return {
    port: listener?.port ?? 0,
    shake: async ({ id, port }) => (await connect({ ...options, port, peer: id })).close(),
    close: async () => listener?.close(),
  };
}

function optionsOf({ privateKey, certificate, serviceCertificate }: Identity): Omit<ConnectionOptions, "port"> {
  return { host: HOST, credentials: { key: privateKey, certificate, authority: serviceCertificate } };
}

/** Nobody handles a rejection, so a failed connection ends the process and the measurement. */
function linkOf(connection: Connection, form: Form, handlers: Handlers): Link {
  void receive(connection, form, new ItemReader(handlers));
  const sendBatch = (batch: Uint8Array): void =>
    void (form.batch === "encrypted" ? connection.send(batch) : connection.sendBulk("batch", batch));
  const coalescer = new Coalescer(sendBatch);
  return {
    sendBatch,
    submit: (item) => coalescer.add(item),
    sendPrivate: (items) => void connection.send(items),
    sendCredit: () => void connection.send(CREDIT),
  };
}

async function receive(connection: Connection, form: Form, reader: ItemReader): Promise<void> {
  for await (const message of connection) {
    reader.push(message.bulk.length > 0 ? message.bulk : message.data);
    if (form.batch === "released") message.release();
  }
}
