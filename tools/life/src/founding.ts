/** The first days of a service, on the release that founds it. */
import { FIRST_RELEASE, hasProofs } from "@sealane/release-data/programs";
import { fieldsOf, PROGRAM_SUFFIX } from "@sealane/wire";
import { DEED, KEYS, type Service } from "./service.js";
import { type NodeNumber, SNAPSHOT_EVERY } from "./world.js";

/** @param isEmbedded - The deed is written in one program, before there is a service. */
export async function found(service: Service, release: string, isEmbedded = false): Promise<void> {
  const { world, model, random } = service;
  service.nodes = await (isEmbedded ? grow(service) : world.found(release));
  const [via = 0] = service.nodes;
  const user = release === FIRST_RELEASE ? undefined : await world.addUser(via, "user0");
  if (user !== undefined) service.users.push(user);
  // With their signatures, these writes fill a snapshot.
  for (const key of [
    ...(isEmbedded ? [] : [DEED]),
    ...Array.from({ length: SNAPSHOT_EVERY / 2 }, () => random.pick(KEYS)),
  ]) {
    const value = { amount: service.newAmount(), form: 0 };
    const { txId, now } = fieldsOf(await world.put(via, `/accounts/${key}/${value.amount}`, user));
    const time = hasProofs(release) ? Math.floor(Number(now)) : undefined;
    model.add({ txId: String(txId), time, caller: user?.id, values: new Map([[key, value]]) });
  }
}

function grow(service: Service): Promise<NodeNumber[]> {
  const { world, model } = service;
  if (world.grow === undefined) throw new RangeError("only a life on real processes can begin embedded");
  return world.grow("user0", async (client) => {
    const value = { amount: service.newAmount(), form: 0 };
    const { txId, now } = fieldsOf(await client.call(`PUT /accounts/${DEED}/${value.amount}`));
    const time = Math.floor(Number(now));
    model.add({ txId: String(txId), time, caller: `user0${PROGRAM_SUFFIX}`, values: new Map([[DEED, value]]) });
  });
}
