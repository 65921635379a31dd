/** The handshakes of two nodes: a `Channel` over a TCP transport, with real certificates. */
import { Channel } from "@sealane/channel";
import { EndorsementCache } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { type TcpTransport, tcp } from "@sealane/transport/tcp";
import { fromBase64, NodeId } from "@sealane/wire";
import { type Contestant, HOST, type Shaker } from "./contestant.js";
import type { Identity } from "./identity.js";

/** The first byte of an init message (docs/spec/channel.md §2). */
const KIND_INIT = 16;

/** @param knowsCertificates - Each end finds the peer's certificate among those it has verified. */
export function shakers(knowsCertificates: boolean): Contestant["openShaker"] {
  return (self, role) =>
    role === "source" ? openAnswerer(self, knowsCertificates) : openDialler(self, knowsCertificates);
}

/** Makes channels for one node. It reads the key once. */
function channelMaker(identity: Identity): (peer: NodeId, cache: EndorsementCache) => Channel {
  const self = {
    id: NodeId.parse(identity.id),
    keyPair: suite.importPrivateKey(fromBase64(identity.privateKeyDer)),
    certificate: fromBase64(identity.certificateDer),
  };
  const serviceCertificate = fromBase64(identity.serviceCertificateDer);
  return (peer, cache) => {
    const trust = { serviceCertificate, trusted: (id: NodeId) => id === peer };
    return new Channel({ suite, self, peer, trust, cache });
  };
}

/**
 * Sends the messages that a channel has ready. While two ends find each other, a refused message is
 * no fault.
 */
function drain(channel: Channel, transport: TcpTransport): void {
  for (let output = channel.pollOutput(); ; output = channel.pollOutput()) {
    if (output.type === "wait" || output.type === "idle") return;
    if (output.type === "transmit") transport.send(channel.peer, output.frameType, output.parts);
  }
}

/** Answers every peer that dials. A new init gets a new channel, as after the restart of a node. */
async function openAnswerer(self: Identity, knowsCertificates: boolean): Promise<Shaker> {
  const makeChannel = channelMaker(self);
  const channels = new Map<NodeId, Channel>();
  const known = new EndorsementCache();
  const channelFor = (peer: NodeId): Channel => {
    channels.get(peer)?.close();
    if (!knowsCertificates) known.clear();
    const channel = makeChannel(peer, known);
    channels.set(peer, channel);
    return channel;
  };
  const transport = await tcp({
    self: NodeId.parse(self.id),
    listen: { host: HOST, port: 0 },
    onFrame: ({ from, payload }) => {
      const channel = payload[0] === KIND_INIT ? channelFor(from) : channels.get(from);
      if (channel === undefined) return "unproven";
      const verdict = channel.handleFrame(payload, performance.now());
      drain(channel, transport);
      return verdict;
    },
  });
  return {
    port: transport.address.port,
    shake: () => Promise.reject(new Error("this side answers")),
    close: () => transport.close(),
  };
}

async function openDialler(self: Identity, knowsCertificates: boolean): Promise<Shaker> {
  const makeChannel = channelMaker(self);
  const known = new EndorsementCache();
  let channel: Channel | undefined;
  let onFrame = (): void => undefined;
  const transport = await tcp({
    self: NodeId.parse(self.id),
    listen: { host: HOST, port: 0 },
    onFrame: ({ payload }) => {
      const verdict = channel?.handleFrame(payload, performance.now()) ?? "unproven";
      if (channel !== undefined) drain(channel, transport);
      onFrame();
      return verdict;
    },
  });
  return {
    port: transport.address.port,
    async shake({ id, port }) {
      const peer = NodeId.parse(id);
      if (!knowsCertificates) known.clear();
      const current = makeChannel(peer, known);
      channel = current;
      const done = new Promise<void>((resolve) => {
        onFrame = () => {
          // The confirm of the other end has arrived.
          if (current.isOpen && !current.isInExchange) resolve();
        };
      });
      transport.setPeer(peer, `${HOST}:${port}`);
      current.initiate(performance.now());
      drain(current, transport);
      await done;
      current.close();
      transport.setPeer(peer, undefined);
    },
    close: () => transport.close(),
  };
}
