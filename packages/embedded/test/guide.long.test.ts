import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { program } from "@sealane/tidy/programs";
import { runReadme } from "@sealane/tidy/readme";
import { verify } from "@sealane/verify";
import { expect, test } from "vitest";
import { all, opened } from "./support.js";

runReadme(new URL("../../../docs/embedded.md", import.meta.url), new URL("..", import.meta.url));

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
