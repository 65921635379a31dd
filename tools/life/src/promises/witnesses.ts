/** The witnesses cosign each new checkpoint, and a proof passes with their quorum. */
import { rejects } from "node:assert";
import { parsePolicy, verify } from "@sealane/verify";
import type { Mark } from "../model.js";
import { DEED, type Service } from "../service.js";
import { Refusal } from "../world.js";
import { type Check, historyOf } from "./promise.js";

const PROMISE = "witnesses";

export function witnesses({ crypto, model, world }: Service): Check {
  let mark: Mark | undefined;
  /** It was made before the backup, so the log will have its root. */
  let proof = "";

  async function copy(): Promise<void> {
    if (mark !== undefined && model.isRefused(PROMISE, mark)) {
      await rejects(world.publish(), Refusal, "the log has changes that are lost");
      await world.changeLog();
    }
    await world.publish();
    mark = model.mark;
  }

  return {
    copy,
    async prepare({ client }) {
      ({ proof } = await client.proof(historyOf(DEED), { crypto }));
    },
    async check() {
      await copy();
      const { policy, log } = world.witnessed;
      const demands = { serviceCertificate: world.certificate, witnesses: { policy: parsePolicy(policy), log } };
      const { error } = await verify(proof, { ...demands, crypto });
      if (error !== undefined) throw error;
    },
  };
}
