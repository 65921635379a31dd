/** Every value that a key has had can be proven with today's certificate. */
import type { ProvingClient } from "@sealane/client";
import { type Valid, verify } from "@sealane/verify";
import { formatTxId } from "@sealane/wire";
import { recoveryName } from "@sealane/wire/internal";
import type { Change } from "../model.js";
import { DEED, KEYS, type Service } from "../service.js";
import { provenRow, requireNamed, rowOf, same } from "./evidence.js";
import { type Check, historyOf } from "./promise.js";

const PROMISE = "proofs";
const NOBODY = "nobody";

export function proofs(service: Service): Check {
  const { crypto, model, random, world } = service;

  /** @param at - Undefined for a proof of the current value. */
  function compare({ result, facts }: Valid<"proof">, key: string, at: Change | undefined): void {
    const all = model.changes(PROMISE);
    const change = all.slice(0, at && all.indexOf(at) + 1).findLast(({ values }) => values.has(key));
    const isOld = change !== undefined && model.isTooOld(PROMISE, change);
    const about = `the proof of ${key} at ${at?.txId ?? "present"}`;
    const named = model.named(PROMISE, change, at);
    requireNamed(about, facts.recoveries, named);
    same(
      about,
      { result, change: facts.change && provenRow(facts.change), older: facts.older && formatTxId(facts.older) },
      isOld
        ? { result: "limited", change: undefined, older: change.txId }
        : { result: named.length > 0 ? "limited" : "proven", change: change && rowOf(change, key), older: undefined },
    );
  }

  /** An empty answer fits only its own question, and passes once all recoveries are accepted. */
  async function checkAbsent(client: ProvingClient): Promise<void> {
    const { proof, facts } = await client.proof(historyOf(NOBODY), { crypto });
    const acceptedRecoveries = facts.recoveries?.map(recoveryName);
    const options = { serviceCertificate: world.certificate, crypto, acceptedRecoveries };
    const results: string[] = [];
    for (const asked of [{ map: facts.map, key: NOBODY }, { key: NOBODY }])
      results.push((await verify(proof, { ...options, asked })).result);
    same("the proof of an absent key", results, ["proven", "refused"]);
  }

  return {
    async check({ node, client }) {
      const all = model.changes(PROMISE);
      const [first] = all;
      for (const [key, at] of [
        [DEED, first],
        [random.pick(KEYS), random.pick(all)],
        [random.pick([DEED, ...KEYS]), undefined],
      ] as const) {
        compare((await client.proof(historyOf(key), { at: at?.txId, crypto })).verdict, key, at);
      }

      await checkAbsent(client);

      const { shell } = world;
      if (shell === undefined) return;
      const asking = shell.asking(node, random.pick(service.users));
      const file = await shell.run(
        "proof",
        "get",
        "--endpoint",
        historyOf(DEED).endpoint,
        "--at",
        `${first?.txId}`,
        ...asking,
      );
      const verdict = await verify(file, { serviceCertificate: world.certificate, kinds: ["proof"] });
      if (verdict.error !== undefined) throw verdict.error;
      compare(verdict, DEED, first);
    },
  };
}
