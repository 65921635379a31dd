import { Proofs } from "@sealane/client";
import { map, utf8Text } from "@sealane/kv";
import { changes, defineApp, everyone, history, read, write } from "@sealane/node";
import { expect, onTestFinished, test } from "vitest";
import { open } from "../src/index.js";
import { newFolder } from "./support.js";

const notes = map("notes", { key: utf8Text, value: utf8Text });
const plain = {
  "GET /notes/all/history": read({ allow: everyone, handler: () => ({ change: 3 }) }),
  "GET /notes/:id": read({ allow: everyone, handler: () => ({ text: "hello" }) }),
  "POST /reset": write({ allow: everyone, handler: () => null }),
};
const past = {
  "GET /notes/:id/history": history({ allow: everyone, map: notes, key: ({ params }) => params.id }),
  "GET /notes": changes({ allow: everyone, map: notes, prefix: () => "" }),
};

async function openWith(endpoints) {
  const ledger = await open(await newFolder(), { app: defineApp({ name: "notes", endpoints }) });
  onTestFinished(() => ledger.close());
  return ledger;
}

test("each question at an endpoint of another kind names the right ones", async () => {
  const ledger = await openWith({ ...past, ...plain });
  const proofs = new Proofs(ledger);
  const until = await proofs.endOfPeriod();
  const at = new Date(until.getTime() - 1);
  const wrong = ["/notes/1", "/notes/all/history", "/reset", "/missing", "/node/state"];
  for (const ask of [
    (endpoint) => ledger.proof({ endpoint }),
    (endpoint) => ledger.proof({ endpoint }, { at, record: true }),
    (endpoint) => proofs.at({ endpoint }, at),
    (endpoint) => proofs.history({ endpoint }).next(),
  ]) {
    await ask("/notes/1/history");
    for (const path of [...wrong, "/notes"])
      await expect(ask(path)).rejects.toThrow(
        `${path} has no history of one key. Name one of the kind \`history\`: /notes/{id}/history`,
      );
  }
  for (const ask of [
    (endpoint) => proofs.pages({ endpoint, since: new Date(0), until }).next(),
    (endpoint) => proofs.state({ endpoint, at }).next(),
    async (endpoint) => new Response(await ledger.report({ endpoint, to: until })).text(),
  ]) {
    await ask("/notes");
    for (const path of [...wrong, "/notes/1/history"])
      await expect(ask(path)).rejects.toThrow(/kind `changes`: \/notes$/);
  }
});

test("an application without such an endpoint is told to add one", async () => {
  await expect((await openWith(plain)).proof({ endpoint: "/notes/1" })).rejects.toThrow("so add one");
});

test("a false proof stays one, and a caller without the list still learns the reason", async () => {
  const ledger = await openWith({ ...plain, ...past });
  const proofWith = (answer: object, mayInspect: boolean) => {
    const list = () => (mayInspect ? ledger.call("GET /openapi.json") : Promise.reject(new Error("forbidden")));
    const call = async (name: string) => (name === "GET /openapi.json" ? list() : answer);
    return new Proofs({ call, serviceCertificate: ledger.serviceCertificate }).proof({ endpoint: "/notes/1/history" });
  };
  await expect(proofWith({}, true)).rejects.toMatchObject({ code: "bad-receipt" });
  await expect(proofWith({ format: "sealane/proof/2" }, false)).rejects.toMatchObject({ code: "bad-receipt" });
  await expect(proofWith({}, false)).rejects.toMatchObject({
    code: "malformed",
    message: expect.stringContaining("no history"),
  });
});
