import { EventEmitter, once } from "node:events";
import { tcp } from "@sealane/transport/tcp";
import { fromUtf8, NodeId, utf8 } from "@sealane/wire";
import { FRAME_CONSENSUS } from "@sealane/wire/messages";

const [aliceId, bobId] = [NodeId.parse("a".repeat(64)), NodeId.parse("b".repeat(64))];
const listen = { host: "127.0.0.1", port: 0 };
const alice = await tcp({ self: aliceId, listen, onFrame: () => "unproven" });
const received = new EventEmitter();
const bob = await tcp({
  self: bobId,
  listen,
  onFrame: ({ payload }) => {
    received.emit("text", fromUtf8(payload));
    return "unproven";
  },
});
alice.setPeer(bobId, `127.0.0.1:${bob.address.port}`);
alice.send(bobId, FRAME_CONSENSUS, [utf8("ahoy, "), utf8("bob")]); // => true
await once(received, "text"); // => ["ahoy, bob"]
await Promise.all([alice.close(), bob.close()]);
