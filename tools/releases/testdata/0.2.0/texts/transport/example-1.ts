import { tcp } from "@sealane/transport/tcp";
import { fromUtf8, NodeId, utf8 } from "@sealane/wire";
import { FRAME_CONSENSUS } from "@sealane/wire/messages";

const [aliceId, bobId] = [NodeId.parse("a".repeat(64)), NodeId.parse("b".repeat(64))];
const listen = { host: "127.0.0.1", port: 0 };
const alice = await tcp({ self: aliceId, listen, onFrame: () => "unproven" });
const bob = await tcp({
  self: bobId,
  listen,
  onFrame: ({ payload }) => {
    console.log(fromUtf8(payload)); // "ahoy, bob"
    void Promise.all([alice.close(), bob.close()]);
    return "unproven";
  },
});
alice.setPeer(bobId, `127.0.0.1:${bob.address.port}`);
alice.send(bobId, FRAME_CONSENSUS, [utf8("ahoy, "), utf8("bob")]);
