/** Keys, numbers and conditions over real connections, at a backup that forwards them. */

import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { connect, Decimal } from "@sealane/client";
import { need } from "@sealane/test-support/programs";
import { expect, it, onTestFinished } from "vitest";
import { cast, pair, sharedByTests } from "./support.js";

need("curl");

const NUMBERS = "[1234567890123456789,99999999999999.99]";
const VALUE = [1234567890123456789n, new Decimal("99999999999999.99")];
const service = sharedByTests(() => pair());

function clientAtBackup() {
  const { apiUrl, serviceCertificate } = service().backup.node;
  const client = connect({ urls: [apiUrl], serviceCertificate });
  onTestFinished(() => client.close());
  return client;
}

it("a session keeps keys and digits in reads, lists, histories and watches", async () => {
  const client = clientAtBackup();
  const key = "+49 30/Zoë's?#%";
  const prefix = "+49 30/";
  const watch = client.changes({ prefix, watch: true });
  await client.put(key, VALUE);
  expect((await watch.next()).value?.writes).toStrictEqual([[key, VALUE]]);
  await client.putMany([[`${prefix}"`, VALUE]]);
  expect((await watch.next()).value?.writes).toStrictEqual([[`${prefix}"`, VALUE]]);
  await watch.return();
  expect((await client.get(key)).value).toStrictEqual(VALUE);
  expect((await client.list({ prefix, after: `${prefix}"` }).next()).value).toMatchObject({ key, value: VALUE });
  expect((await client.history(key).next()).value).toMatchObject({ value: VALUE });
  expect(await client.remove(key)).toBe(true);
});

it("curl gets its digits back, and its conditions hold", async () => {
  const { backup } = service();
  const curl = async (...args: string[]): Promise<string> => {
    const common = ["-si", "--noproxy", "*", "--cacert", join(backup.dir, "service.pem")];
    return (await promisify(execFile)("curl", [...common, ...args, `${backup.node.apiUrl}/records/orders%2F2024%2F17`]))
      .stdout;
  };
  const put = (condition: string, value: string) =>
    curl("-X", "PUT", "-H", "content-type: application/json", "-H", condition, "-d", `{"value":${value}}`);
  expect(await put("If-None-Match: *", NUMBERS)).toMatch(/^HTTP\S+ 200/);
  expect(await put("If-None-Match: *", "2")).toMatch(/^HTTP\S+ 412/);
  const read = await curl();
  expect(read).toContain(`{"key":"orders/2024/17","value":${NUMBERS},`);
  const etag = /^etag: (".*")/im.exec(read)?.[1];
  expect(await curl("-H", `If-None-Match: ${etag}`)).toMatch(/^HTTP\S+ 304.*\r\n\r\n$/s);
  expect(await put(`If-Match: ${etag}`, "3")).toMatch(/^HTTP\S+ 200/);
  expect(await put(`If-Match: ${etag}`, "4")).toMatch(/^HTTP\S+ 412/);
});

it("members add a user whose id and roles have colons and commas", async () => {
  const { primary, backup } = service();
  const user = { roles: ["admin:read", "a,b"], credentials: [] };
  const userId = "Lovelace, Ada: ada@example.org";
  expect(await cast(primary, backup, { type: "set-user", userId, user })).toMatchObject({ status: 200 });
  const client = connect({ urls: [primary.node.apiUrl], serviceCertificate: primary.node.serviceCertificate });
  onTestFinished(() => client.close());
  expect(await client.call("GET /governance/users")).toEqual({ users: [{ id: userId, user }], next: null });
});
