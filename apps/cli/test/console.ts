/** Starts a console, and asks it as its page does. */
import type { ChildProcess } from "node:child_process";
import type { RecordsClient } from "@sealane/client";
import { startConsole, type views } from "@sealane/console";
import type { Embedded } from "@sealane/embedded";
import { errorCode } from "@sealane/wire";
import { onTestFinished } from "vitest";

/** The end of the test closes the ledger too. @returns the address. */
export async function serveConsole(ledger: Embedded<RecordsClient>): Promise<string> {
  const { serviceCertificate } = ledger;
  const { url, stop } = await startConsole({ urls: [], ledger, credentials: () => ({ serviceCertificate }) });
  onTestFinished(async () => {
    await stop();
    await ledger.close().catch((error: unknown) => {
      // A node that has lost its folder reports that once more, if it is still stopping.
      if (errorCode(error) !== "data-dir-damaged") throw error;
    });
  });
  return url;
}

/** Waits for the address that the process prints. */
export function consoleOf(child: ChildProcess): Promise<string> {
  return new Promise((resolve, reject) => {
    let output = "";
    for (const stream of [child.stdout, child.stderr]) {
      stream?.on("data", (chunk) => {
        output += String(chunk);
        const [, url] = /^console: (.+)\n/m.exec(output) ?? [];
        if (url !== undefined) resolve(url);
      });
    }
    child.on("close", () => reject(new Error(`the command ended: ${output}`)));
  });
}

export async function askConsole<Name extends keyof views.Answers>(
  url: string,
  name: Name,
  fields: views.Fields = {},
): Promise<{ readonly answer?: views.Answers[Name]; readonly problem?: string }> {
  const { origin, hash } = new URL(url);
  const headers = { origin, authorization: hash.replace("#secret=", "Bearer ") };
  const response = await fetch(`${origin}/api/${name}`, { method: "POST", headers, body: JSON.stringify(fields) });
  return JSON.parse(await response.text());
}
