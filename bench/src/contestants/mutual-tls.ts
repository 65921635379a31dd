/**
 * TLS 1.3 with certificates on both sides. It uses P-384 and AES-256-GCM, as our channel does, and
 * ML-KEM-1024 if Node.js has that. The best form writes one batch at a time. The simple form, which
 * most programs have, writes every item by itself.
 */
import {
  createSecureContext,
  createServer,
  connect as dial,
  type SecureContextOptions,
  type TLSSocket,
} from "node:tls";
import { nativeSuite } from "@sealane/crypto/native";
import {
  type Contestant,
  CREDIT,
  type Endpoint,
  HOST,
  type Link,
  type Shaker,
  SOCKET_BUFFER_BYTES,
} from "./contestant.js";
import type { Identity } from "./identity.js";
import { ItemReader } from "./items.js";
import { Gathering, listening, portOf, streamLink } from "./sockets.js";

interface TlsForm {
  readonly link: (socket: TLSSocket) => Link;
  readonly socketBufferBytes?: number;
}

export const tlsBest: Contestant = contestant({ link: streamLink, socketBufferBytes: SOCKET_BUFFER_BYTES });
export const tlsSimple: Contestant = contestant({ link: simpleLink });

function contestant(form: TlsForm): Contestant {
  return {
    open: (self, role) => (role === "source" ? openSource(self, form) : Promise.resolve(openSink(self, form))),
    openShaker: (self, role) => (role === "source" ? openAnswerer(self) : Promise.resolve(openDialler(self))),
  };
}

async function openSource(self: Identity, form: TlsForm): Promise<Endpoint> {
  const sockets = new Gathering<TLSSocket>();
  const server = createServer({ ...serverOptions(self), ...buffer(form) }, (socket) => sockets.put(socket));
  await listening(server, HOST);
  const open: TLSSocket[] = [];
  return {
    port: portOf(server),
    async connect(peers, handlers) {
      open.push(...(await sockets.first(peers.length)));
      return open.map((socket, peer) => {
        const reader = new ItemReader(handlers(peer));
        socket.on("data", (chunk: Uint8Array) => reader.push(chunk));
        socket.on("error", () => socket.destroy());
        return form.link(socket);
      });
    },
    async close() {
      for (const socket of open) socket.destroy();
      server.close();
    },
  };
}

function openSink(self: Identity, form: TlsForm): Endpoint {
  let socket: TLSSocket | undefined;
  return {
    port: 0,
    connect([peer], handlers) {
      const reader = new ItemReader(handlers(0));
      const options = { ...diallerOptions(self), ...buffer(form), host: HOST, port: peer?.port ?? 0 };
      return new Promise((resolve, reject) => {
        const dialled = dial(options, () => resolve([form.link(dialled)]));
        dialled.setNoDelay(true);
        dialled.on("data", (chunk: Uint8Array) => reader.push(chunk));
        dialled.on("error", reject);
        socket = dialled;
      });
    },
    async close() {
      socket?.destroy();
    },
  };
}

/**
 * The server sends the first byte after it has checked the client. So the client knows that both
 * sides are ready.
 */
async function openAnswerer(self: Identity): Promise<Shaker> {
  const server = createServer(serverOptions(self), (socket) => {
    socket.on("error", () => socket.destroy());
    socket.on("data", () => undefined);
    socket.write(CREDIT);
  });
  await listening(server, HOST);
  return {
    port: portOf(server),
    shake: () => Promise.reject(new Error("this side answers")),
    close: async () => void server.close(),
  };
}

function openDialler(self: Identity): Shaker {
  const secureContext = createSecureContext(contextOptions(self));
  return {
    port: 0,
    shake: ({ port }) =>
      new Promise((resolve, reject) => {
        const socket = dial({ secureContext, host: HOST, port });
        socket.on("error", reject);
        socket.on("data", () => {
          socket.destroy();
          resolve();
        });
      }),
    close: async () => undefined,
  };
}

function simpleLink(socket: TLSSocket): Link {
  const writeEach = (items: Uint8Array): void => {
    const view = new DataView(items.buffer, items.byteOffset, items.length);
    for (let at = 0; at < items.length;) {
      const end = at + 4 + view.getUint32(at, true);
      socket.write(items.subarray(at, end));
      at = end;
    }
  };
  return {
    sendBatch: writeEach,
    submit: (item) => void socket.write(item),
    sendPrivate: (items) => void socket.write(items),
    sendCredit: () => void socket.write(CREDIT),
  };
}

function contextOptions({ certificate, privateKey, serviceCertificate }: Identity): SecureContextOptions {
  return {
    cert: certificate,
    key: privateKey,
    ca: serviceCertificate,
    minVersion: "TLSv1.3",
    ciphers: "TLS_AES_256_GCM_SHA384",
    sigalgs: "ecdsa_secp384r1_sha384",
    ecdhCurve: nativeSuite.mlKem === undefined ? "P-384" : "SecP384r1MLKEM1024",
  };
}

function serverOptions(self: Identity) {
  return { ...contextOptions(self), requestCert: true, rejectUnauthorized: true, noDelay: true } as const;
}

function diallerOptions(self: Identity) {
  return { ...contextOptions(self), rejectUnauthorized: true } as const;
}

function buffer({ socketBufferBytes }: TlsForm): { readonly highWaterMark?: number } {
  return socketBufferBytes === undefined ? {} : { highWaterMark: socketBufferBytes };
}
