import { parseTxId, utf8 } from "@sealane/wire";
import { describe, expect, test } from "vitest";
import { signIdentities } from "../../../ledger/src/prove/vouch.js";
import { suite } from "../../../ledger/test/fixture.js";
import { History, identity } from "../../../ledger/test/histories.js";
import { signAgain } from "../../../ledger/test/receipts.js";
import { confirmReceipt } from "./confirm-receipt.js";
import { ReceiptError } from "./errors.js";
import { verifyIdentities } from "./identities.js";

const [old, current] = [identity(), identity()];
const { trust } = current;
/** The old identity ends with entry 7. A thief of its key writes other entries from entry 4 on. */
const history = new History(old).write(..."abc");
const forged = new History(old, history.entries.slice(0, 3)).write(..."BCD");
const former = { id: old.id, key: old.key, last: parseTxId("2.7"), endedBy: "recovery" } as const;
const identities = JSON.stringify(signIdentities(suite, current.service.keyPair, [former]));
const consistency = history.consistency(4, 7, current.service);

describe.each(["json", "cose"] as const)("an old receipt in %s", (form) => {
  const [honest, early, late] = [history.receipts(4)[form], forged.receipts(4)[form], forged.receipts(8)[form]];

  test("is confirmed by a consistency receipt of the current key, and a thief's is not", async () => {
    expect(await confirmReceipt(honest, old.trust)).toMatchObject({ standing: "current" });
    await expect(confirmReceipt(honest, trust)).rejects.toThrow(ReceiptError);
    const confirmed = await confirmReceipt(honest, { ...trust, consistency });
    expect(confirmed).toMatchObject({ standing: "confirmed", transactionId: parseTxId("2.4") });
    await expect(confirmReceipt(early, { ...trust, consistency })).rejects.toMatchObject({ code: "forked" });
    const ofThief = confirmReceipt(early, { ...trust, identities, consistency: forged.consistency(4) });
    await expect(ofThief).rejects.toMatchObject({ code: "other-service" });
    const claimed = confirmReceipt(honest, { ...trust, consistency, claims: utf8("other") });
    await expect(claimed).rejects.toMatchObject({ code: "claims-mismatch" });
  });

  test("is only `former` with the chain, and never later than the end of its identity", async () => {
    for (const receipt of [honest, early])
      expect(await confirmReceipt(receipt, { ...trust, identities })).toMatchObject({ standing: "former", former });
    await expect(confirmReceipt(late, { ...trust, identities })).rejects.toMatchObject({ code: "after-end" });
    const ofStranger = new History(identity()).write("a").receipts(2)[form];
    await expect(confirmReceipt(ofStranger, { ...trust, identities })).rejects.toThrow(ReceiptError);
  });
});

test("the endorsement of a recovery does not make a thief's receipt current", async () => {
  const { json } = forged.receipts(8, [signAgain(old.trust.serviceCertificate, current.service)]);
  const alone = await confirmReceipt(json, trust);
  expect([alone.standing, alone.former]).toEqual(["former", undefined]);
  await expect(confirmReceipt(json, { ...trust, identities })).rejects.toMatchObject({ code: "after-end" });
});

test("a thief cannot hide the stolen key behind one of its own", async () => {
  const own = identity();
  const { json } = new History(own)
    .write(..."abcd")
    .receipts(8, [signAgain(own.trust.serviceCertificate, old.service)]);
  await expect(confirmReceipt(json, { ...trust, identities })).rejects.toMatchObject({ code: "after-end" });
});

test("nothing bounds a receipt that names no transaction", async () => {
  const { standing, former } = await confirmReceipt(forged.receipts(9).json, { ...trust, identities });
  expect([standing, former]).toEqual(["former", undefined]);
});

test("only the current key signs a chain, and no changed character makes it say more", async () => {
  expect(await verifyIdentities(identities, trust)).toEqual([former]);
  const ofThief = JSON.stringify(signIdentities(suite, old.service.keyPair, [{ ...former, last: parseTxId("9.99") }]));
  await expect(verifyIdentities(ofThief, trust)).rejects.toMatchObject({ code: "other-service" });
  const { key: _, ...withoutKey } = former;
  const bytes = utf8(identities);
  for (const index of bytes.keys()) {
    const changed = bytes.map((byte, at) => (at === index ? byte ^ 1 : byte));
    const result = await verifyIdentities(changed, trust).catch((error: unknown) => error);
    if (!(result instanceof ReceiptError)) expect(result).toEqual([withoutKey]);
  }
});
