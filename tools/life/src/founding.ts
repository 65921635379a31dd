/** The first days of a service, on the release that founds it. */
import { FIRST_RELEASE, hasProofs } from "@sealane/release-data/programs";
import { fieldsOf } from "@sealane/wire";
import { DEED, KEYS, type Service } from "./service.js";
import { SNAPSHOT_EVERY } from "./world.js";

export async function found(service: Service, release: string): Promise<void> {
  const { world, model, random } = service;
  service.nodes = await world.found(release);
  const [via = 0] = service.nodes;
  const user = release === FIRST_RELEASE ? undefined : await world.addUser(via, "user0");
  if (user !== undefined) service.users.push(user);
  // With their signatures, these writes fill a snapshot.
  for (const key of [DEED, ...Array.from({ length: SNAPSHOT_EVERY / 2 }, () => random.pick(KEYS))]) {
    const value = { amount: service.newAmount(), form: 0 };
    const { txId, now } = fieldsOf(await world.put(via, `/accounts/${key}/${value.amount}`, user));
    const time = hasProofs(release) ? Math.floor(Number(now)) : undefined;
    model.add({ txId: String(txId), time, caller: user?.id, values: new Map([[key, value]]) });
  }
}
