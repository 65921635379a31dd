/** Explains each message of the sequence diagram to somebody who knows HTTP. */
import { nodeName, type StepKind, type StepView } from "../server/feed.js";

export interface Words {
  readonly title: string;
  readonly explanation: readonly string[];
}

export function stepWords(kind: StepKind | "keys", { from, to }: Pick<StepView, "from" | "to">): Words {
  const sender = from === null ? "A member" : nodeName(from);
  const receiver = nodeName(to);
  const words: Record<typeof kind, Words> = {
    "join-request": {
      title: "May I join? Here is my key",
      explanation: [
        `${sender} asks over TLS, as any HTTPS client would. It accepts only servers that the service certificate endorses.`,
        "Until a member has signed for it, it gets no data and no key.",
      ],
    },
    ballot: {
      title: "A member signs: let it in",
      explanation: [
        "The ballot names the new node by the hash of its key, and the host where it runs.",
        "The ballot is written to the ledger, so everybody can later see who let the node in.",
      ],
    },
    "join-answer": {
      title: "You are in: a certificate, and the keys of the ledger",
      explanation: [
        `The service has signed a certificate for the key of ${receiver}. From now on it can prove to other nodes that it belongs here.`,
      ],
    },
    init: {
      title: "init: who I am, and my share of the curve",
      explanation: [
        `${sender} signed this message with its node key. The certificate in it is the one that the service endorsed.`,
        `${receiver} checks the certificate, then that the key in it belongs to ${sender}, and then the signature. If one check fails, nothing changes.`,
        "The init also offers a post-quantum exchange. It is signed, so nobody on the path can take that offer out.",
      ],
    },
    response: {
      title: "response: who I am, my share, and an ML-KEM key",
      explanation: [
        `${sender} shows its own certificate. So both sides check each other, not only the client the server.`,
        "Its signature also covers the whole init. Nobody can mix parts of two exchanges.",
      ],
    },
    final: {
      title: "final: a secret for your ML-KEM key, and I signed it all",
      explanation: [
        `${sender} has made a secret with the ML-KEM key. Only ${receiver} can get it out of the ciphertext.`,
        `With this signature, ${receiver} knows that it talks to ${sender} now, and not to a recording.`,
      ],
    },
    keys: {
      title: "Both compute the same keys, from two halves",
      explanation: [
        "One half is the secret of the two shares on the curve P-384. The other is the secret of ML-KEM-1024, which no known quantum algorithm breaks. The keys stay secret as long as one half holds.",
        "There is one key for each direction, and the keys never travel. Both nodes then wipe the halves, so nobody can compute the keys later.",
        "These keys encrypt forwarded requests. Entries have a key of their own, which is wrapped with RSA, so they are not safe from a quantum computer.",
      ],
    },
    confirm: {
      title: "confirm: my keys work",
      explanation: [
        `This is the first message that the new keys protect. It has a tag that only these two nodes can make.`,
      ],
    },
    entries: {
      title: "Entries of the ledger, to store",
      explanation: [
        `${sender} sends the very bytes that are in its ledger file. Anyone can read the header, but ${receiver} notices every change.`,
        "The records inside were encrypted when they were written, with a key that only nodes have.",
      ],
    },
    acknowledgement: {
      title: "Stored on my disk",
      explanation: [
        "Once more than half of the nodes say so, the entries are committed. No crash of one node can undo that.",
      ],
    },
    calls: {
      title: "A client asked me. Please answer",
      explanation: [`Clients may ask any node. ${sender} hands the request to the primary, and encrypts it.`],
    },
    replies: {
      title: "The answer for your client",
      explanation: [`It is encrypted too. The client gets it from ${receiver}, and does not notice the detour.`],
    },
  };
  return words[kind];
}
