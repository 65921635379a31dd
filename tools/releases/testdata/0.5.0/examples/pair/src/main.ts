/** Runs one node of the pair. It takes the steps in order, and gives each frame to its step. */
import { existsSync, mkdirSync } from "node:fs";
import { dirname, join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { nativeSuite as suite } from "@sealane/crypto/native";
import type { Frame, FrameHandler, FrameVerdict } from "@sealane/transport";
import { tcp } from "@sealane/transport/tcp";
import { errorCode, type NodeId, view, WireError } from "@sealane/wire";
import { FRAME_FORWARDED as FRAME_JOIN } from "@sealane/wire/messages";
import { HOST, readArguments } from "./arguments.js";
import { open } from "./entries.js";
import { load, save, syncFolder } from "./files.js";
import { admit, idOf, type Keys, type Membership, readAnswer } from "./join.js";
import { Ledger, saveState } from "./ledger.js";
import { Link, RETRY_MS } from "./link.js";
import { fail, print } from "./print.js";
import { Replication } from "./replication.js";

/** How long a joiner asks before it gives up. */
const JOIN_MS_MAX = 10_000;

// A node that cannot store an entry must stop, because it has promised to keep it.
process.on("uncaughtException", fail);

const { isNew, folder, port, keys } = readArguments();
const { invitation } = keys;
const keyPair = suite.importPrivateKey(keys.nodeKey);
const id = idOf(keyPair.publicKey);
let handleFrame: FrameHandler = () => "unproven";
let link: Link | undefined;
let lastEvent = "";

// The port belongs to the folder. So a second process ends here, before it can change a file.
const transport = await tcp({
  self: id,
  listen: { host: HOST, port },
  dialBackoff: { minMs: RETRY_MS, maxMs: RETRY_MS },
  onLink: (event) => {
    // Only the joiner dials. It exchanges new keys on each connection.
    if (keys.type !== "joiner" || !(event.type === "connected" || (event.type === "closed" && event.dialled))) return;
    const news = event.type === "connected" ? "connected to" : "waiting for";
    if (event.type !== lastEvent) print(`transport: ${news} the founder at ${invitation.address}`);
    lastEvent = event.type;
    if (event.type === "connected") link?.initiate();
    else link?.close();
  },
  onFrame: (frame) => {
    try {
      return handleFrame(frame);
    } catch (error) {
      return error instanceof WireError ? "forged" : fail(error);
    }
  },
}).catch((error) => {
  const advice = isNew ? "Choose another --port." : "Check whether this node runs already.";
  return fail(errorCode(error) === "address-in-use" ? `Port ${port} is in use. ${advice}` : error);
});
if (isNew) {
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  syncFolder(dirname(folder));
  saveState(folder, { view: view(0), votedFor: undefined }, 0);
  if (keys.type === "founder") save(join(folder, "invitation.json"), "invitation 1", invitation);
  save(join(folder, "node.json"), "node 1", { port, keys });
}
print(`node: ${id.slice(0, 8)} listens on ${HOST}:${port}`);

const joinedPath = join(folder, "joined.json");
if (keys.type === "joiner") transport.setPeer(invitation.founder, invitation.address);
const { certificate, ledgerSecret } = keys.type === "founder" ? keys : await askToJoin(keys);
const self = { id, keyPair, certificate };
const ledger = new Ledger(folder, suite.aead(ledgerSecret), invitation.serviceCertificate);
print(`ledger: read and checked ${ledger.entries.length} entries`);
const replication = new Replication(self, ledger, keys.type === "founder");
let admitted = keys.type === "founder" && existsSync(joinedPath) ? load<Admitted>(joinedPath, "joiner 1") : undefined;
if (keys.type === "joiner") linkTo(invitation.founder).initiate();
else if (admitted !== undefined) linkTo(admitted.id);
else print(`join: the other node can join with ${join(folder, "invitation.json")}`);

handleFrame = (frame) => {
  if (frame.type === FRAME_JOIN) return answerJoiner(frame);
  if (frame.from !== link?.peer) return "forged";
  return link.handleFrame(frame, (message, entries) =>
    replication.handle({ type: "message", from: frame.from, message, entries: open(ledger.key, entries) }),
  );
};
createInterface({ input: process.stdin }).on("line", (line) => replication.write(line));

type Admitted = NonNullable<ReturnType<typeof admit>>;

function linkTo(peer: NodeId): Link {
  link = replication.link = new Link(transport, self, peer, invitation.serviceCertificate);
  return link;
}

/** An invitation admits one node. That node gets the same answer again, because one may be lost. */
function answerJoiner({ from, payload }: Frame): FrameVerdict {
  if (keys.type !== "founder") return "unproven";
  const asking = admitted === undefined ? admit(keys, payload) : undefined;
  if (asking?.id === from) {
    save(joinedPath, "joiner 1", asking);
    admitted = asking;
    print(`join: endorsed the key of ${from.slice(0, 8)}, and sent it the ledger secret`);
    linkTo(from);
  }
  transport.send(from, FRAME_JOIN, admitted?.id === from ? [admitted.answer] : []);
  return "unproven";
}

async function askToJoin(joiner: Keys & { type: "joiner" }): Promise<Membership> {
  handleFrame = ({ type, payload }) => {
    if (type !== FRAME_JOIN) return "unproven";
    if (payload.length === 0) fail("The founder has refused this node. Check the invitation, which admits only one.");
    const membership = readAnswer(joiner, payload);
    if (membership === undefined) return "forged";
    save(joinedPath, "membership 1", membership);
    print("join: got a certificate from the service, and the ledger secret");
    return "unproven";
  };
  for (let waitedMs = 0; !existsSync(joinedPath); waitedMs += RETRY_MS) {
    if (waitedMs >= JOIN_MS_MAX) fail(`No founder answers this invitation. Start it, and then run "start ${folder}".`);
    transport.send(invitation.founder, FRAME_JOIN, [joiner.request]);
    await sleep(RETRY_MS);
  }
  return load(joinedPath, "membership 1");
}
