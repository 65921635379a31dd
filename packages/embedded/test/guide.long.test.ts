import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { connect } from "@sealane/client";
import { startCluster } from "@sealane/node/testing";
import { program } from "@sealane/tidy/programs";
import { runReadme } from "@sealane/tidy/readme";
import { verify } from "@sealane/verify";
import { expect, onTestFinished, test } from "vitest";
import { all, newFolder, opened } from "./support.js";

for (const page of ["embedded", "folder"])
  runReadme(new URL(`../../../docs/${page}.md`, import.meta.url), new URL("..", import.meta.url));

/** What the examples of the guide have left. */
const left = (name) => fileURLToPath(new URL(`../.sealane/embedded/${name}`, import.meta.url));

test("an auditor checks personal details with OpenSSL, and the report after they are erased", async () => {
  const { details } = await import(left("personal-data.ts"));
  const [{ person, salt, text }] = details.values();
  const printed = execFileSync(program("openssl"), ["dgst", "-sha256", "-hmac", salt], { input: text });
  const [digest] = /[0-9a-f]{64}/.exec(printed);
  details.clear();

  const ledger = await opened(left("ledger"));
  expect(await all(ledger.events({ caller: person }))).toMatchObject([{ value: { details: digest } }]);
  const report = await new Response(await ledger.report()).text();
  const verdict = await verify(report, { serviceCertificate: readFileSync(left("ledger/service.pem"), "utf8") });
  expect(verdict).toMatchObject({ result: "proven", title: expect.stringContaining("complete: 3 events") });
  const found = [digest, person, "terms.accepted", "ada@example.org", "192.0.2.7", salt].map((each) =>
    report.includes(each),
  );
  expect(found).toEqual([true, true, true, false, false, false]);
});

test("the service of the guide lets no stranger in, and only the web server name a caller", async () => {
  const users = { web: { apiKey: "web-key", roles: ["web"] }, ada: { apiKey: "ada-key", roles: [] } };
  const dir = await newFolder();
  const cluster = await startCluster({
    dir,
    app: (await import(left("../folder/service.ts"))).default,
    nodes: 1,
    users,
  });
  onTestFinished(() => cluster.stop());
  const [web, ada, stranger] = ["web-key", "ada-key", undefined].map((key) => {
    const client = connect({ ...cluster, headers: () => ({ "x-api-key": key }) });
    onTestFinished(() => client.close());
    return client;
  });
  await web.append(1, { headers: { "x-caller": "ada" } });
  await ada.append(2);
  await expect(ada.append(3, { headers: { "x-caller": "grace" } })).rejects.toMatchObject({ code: "forbidden" });
  const words = async (caller) => (await all(web.events({ caller }))).map(({ isProgramsWord }) => isProgramsWord);
  expect([await words("ada"), await words("ada (program's word)")]).toEqual([[true, undefined], [true]]);
  expect(await verify(await web.report(), { serviceCertificate: cluster.serviceCertificate })).toMatchObject({
    result: "proven",
  });

  await expect(stranger.append(4)).rejects.toMatchObject({ code: "unauthenticated" });
  const paths = ["events", "records", "changes", "records/0000000001/history", "node/maps/records"];
  for (const path of [...paths, "tx"])
    await expect(stranger.call(`GET /${path}`), path).rejects.toMatchObject({ code: "unauthenticated" });

  await cluster.stop();
  await expect(startCluster({ dir, nodes: 1 })).rejects.toMatchObject({ code: "other-app" });
});
