/**
 * The witnesses cosign each new checkpoint. A recorded proof, period and state then carry those
 * signatures, and pass offline with the auditor's policy.
 */
import { rejects } from "node:assert";
import { Proofs, type RecordsClient } from "@sealane/client";
import { type AuditRow, parsePolicy, verify } from "@sealane/verify";
import { addWitnesses, CALLERS_LINE, readNote } from "@sealane/verify/parts";
import { ROLE } from "../app.js";
import type { Change, Mark } from "../model.js";
import { DEED, type Service } from "../service.js";
import { Refusal } from "../world.js";
import { fileOf, linesOf, provenRow, rowOf, same } from "./evidence.js";
import { anyPeriod } from "./exports.js";
import { type Check, historyOf } from "./promise.js";

const PROMISE = "witnesses";
const ENDPOINT = "/changes";

/** It was made before the backup, so the log will have its entries. */
interface Recorded {
  readonly about: string;
  readonly file: string;
  /** Whether it is about a value of a release before 0.3.0, which no file can show. */
  readonly hasOlder: boolean;
  readonly rows: readonly object[];
}

export function witnesses(service: Service): Check {
  const { crypto, model, world } = service;
  let mark: Mark | undefined;
  let files: readonly Recorded[] = [];
  const isOld = (change: Change | undefined): boolean => change !== undefined && model.isTooOld("exports", change);

  async function copy(): Promise<void> {
    if (mark !== undefined && model.isRefused(PROMISE, mark)) {
      await rejects(world.publish(), Refusal, "the log has changes that are lost");
      await world.changeLog();
    }
    await world.publish();
    mark = model.mark;
  }

  async function record(client: RecordsClient): Promise<Recorded[]> {
    const proofs = new Proofs(client, { crypto });
    const { since, until } = anyPeriod(service);
    const at = new Date(until.getTime() - 1);
    const all = model.changes("exports");
    const past = all.filter(({ time = -1 }) => time < until.getTime());
    const held = past.flatMap((change) =>
      [...change.values]
        .filter(([key, value]) => value !== undefined && past.findLast(({ values }) => values.has(key)) === change)
        .map(([key]) => ({ change, key })),
    );
    return [
      {
        about: "the recorded proof",
        file: (await client.proof(historyOf(DEED), { crypto, record: true })).proof,
        hasOlder: isOld(all.findLast(({ values }) => values.has(DEED))),
        rows: [],
      },
      {
        about: `the recorded period before ${until.toISOString()}`,
        file: fileOf(
          world.certificate,
          await linesOf(proofs.pages({ since, until, endpoint: ENDPOINT, record: true })),
        ),
        hasOlder: since.getTime() === 0 && all.some(isOld),
        rows: past
          .filter(({ time = -1 }) => time >= since.getTime())
          .flatMap((change) => [...change.values.keys()].map((key) => rowOf(change, key))),
      },
      {
        about: `the state at ${at.toISOString()}`,
        file: fileOf(world.certificate, [
          CALLERS_LINE,
          ...(await linesOf(proofs.callers({ until, record: true }))),
          ...(await linesOf(proofs.state({ at, endpoint: ENDPOINT }))),
        ]),
        hasOlder: held.some(({ change }) => isOld(change)),
        rows: held.filter(({ change }) => !isOld(change)).map(({ change, key }) => rowOf(change, key)),
      },
    ];
  }

  async function judge({ about, file, hasOlder, rows }: Recorded): Promise<void> {
    const { policy, log } = world.witnessed;
    let whole = "";
    for await (const part of addWitnesses(file, log, await readNote(log))) whole += part;
    const shown: AuditRow[] = [];
    const verdict = await verify(whole, {
      crypto,
      serviceCertificate: world.certificate,
      witnesses: { policy: parsePolicy(policy) },
      onRows: (more) => void shown.push(...more),
    });
    const valid = verdict.error === undefined ? verdict : verdict.fileAlone;
    if (valid === undefined) throw verdict.error;
    same(`the level of ${about}`, valid.level, hasOlder ? "unconfirmed" : "witnessed");
    same(about, shown.map(provenRow), rows);
    for (const { user } of shown) if (user) same(`the roles in ${about}`, user.roles, [ROLE]);
  }

  return {
    copy,
    async prepare({ client }) {
      files = await record(client);
    },
    async check() {
      await copy();
      for (const file of files) await judge(file);
    },
  };
}
