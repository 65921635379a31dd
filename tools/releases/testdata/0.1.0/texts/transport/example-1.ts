import { tcp } from "@sealane/transport/tcp";
import { FRAME_CONSENSUS, fromUtf8, NodeId, utf8 } from "@sealane/wire";

const [aliceId, bobId] = [NodeId.parse("a".repeat(64)), NodeId.parse("b".repeat(64))];
const listen = { host: "127.0.0.1", port: 0 };
let deliver = (_text: string): void => undefined;
const arrived = new Promise<string>((resolve) => (deliver = resolve));
const bob = await tcp({ self: bobId, listen, onFrame: ({ payload }) => (deliver(fromUtf8(payload)), "unproven") });
const alice = await tcp({ self: aliceId, listen, onFrame: () => "unproven" });
alice.setPeer(bobId, `127.0.0.1:${bob.address.port}`);
alice.send(bobId, FRAME_CONSENSUS, [utf8("ahoy, "), utf8("bob")]);
if ((await arrived) !== "ahoy, bob") throw new Error("the frame changed on its way");
await Promise.all([alice.close(), bob.close()]);
