import { virtualQuote } from "@sealane/attestation/policy";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { simulatedKeyWrapping } from "@sealane/crypto/simulated";
import { makeRecovery } from "@sealane/ledger/recovery";
import { base64, fromBase64, utf8 } from "@sealane/wire";
import { givenShareBytes } from "@sealane/wire/api";
import { expect, it } from "vitest";
import { decodeHistoricalSecret, decodeRecoveryShares } from "../../../../ledger/src/recovery/recovery-records.js";
import { nodeIdOf } from "../../core/state/identity.js";
import { ShareDesk } from "./share-desk.js";

const NODE = "01".repeat(32);
const OTHER_NODE = "02".repeat(32);
const wrapping = simulatedKeyWrapping((length) => suite.randomBytes(length));
const [alice, bob, stranger] = Array.from({ length: 3 }, () => {
  const keyPair = suite.generateKeyPair("P-256");
  return { ...keyPair, id: nodeIdOf(suite, keyPair.publicKey), encryption: wrapping.generateKeyPair() };
});

function waitingDesk() {
  const key = suite.randomBytes(32);
  const keys = new Map([alice, bob].map(({ id, encryption }) => [id, encryption.publicKey]));
  const { shares, historical } = makeRecovery(suite, wrapping, { key, from: 1 }, { keys, threshold: 2 });
  const records = {
    shares: decodeRecoveryShares(shares),
    historical: new Map([[1, decodeHistoricalSecret(historical)]]),
  };
  const desk = new ShareDesk();
  const stopping = new AbortController();
  const secrets = desk.collect(
    { id: NODE, quote: virtualQuote(NODE, OTHER_NODE), ledger: { records } },
    stopping.signal,
  );
  const shareOf = ({ id, encryption }) => {
    const { encrypted } = desk.state().shares.find(({ memberId }) => memberId === id);
    return wrapping.unwrap(encryption.privateKey, fromBase64(encrypted));
  };
  const give = (member, share, { signer = member, node = NODE } = {}) => {
    const signature = base64(suite.sign(signer.privateKey, givenShareBytes(node, share)));
    const body = { publicKey: base64(member.publicKey.spki), share: base64(share), signature };
    return desk.handleShare(utf8(JSON.stringify(body)));
  };
  return { desk, key, secrets, stopping, shareOf, give };
}

const refusal = (code: string) => expect.objectContaining({ name: "RequestError", code });

it("opens the secrets with enough shares, and nobody else can spoil them", async () => {
  const { desk, key, secrets, shareOf, give } = waitingDesk();
  expect(give(alice, shareOf(alice))).toEqual({ given: 1, isEnough: false });
  const wrong = new Uint8Array(44).fill(7);
  expect(() => give(stranger, wrong)).toThrow(refusal("forbidden"));
  expect(() => give(alice, wrong, { signer: stranger })).toThrow(refusal("forbidden"));
  expect(() => give(alice, wrong, { node: OTHER_NODE })).toThrow(refusal("forbidden"));
  expect(give(bob, wrong)).toEqual({ given: 2, isEnough: false });
  expect(give(bob, shareOf(bob))).toEqual({ given: 2, isEnough: true });
  expect(await secrets).toEqual([{ from: 1, key }]);
  expect(() => desk.state()).toThrow(refusal("not-found"));
});

it("stops waiting when its node stops", async () => {
  const { secrets, stopping } = waitingDesk();
  stopping.abort();
  await expect(secrets).rejects.toMatchObject({ code: "aborted" });
});
