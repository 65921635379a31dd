/** The clients and the commands of the older releases work with today's nodes. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { Agent, fetch } from "undici";
import { expect, onTestFinished, test } from "vitest";
import { FIRST_RELEASE, PATIENCE_MS, until, voting } from "../src/programs.js";
import { fetchingClient, joining, start, testClientsOf } from "./clients.js";
import { LISTEN, OLDER_RELEASES, programsOf, serviceIn, TODAY, temporaryDir } from "./support.js";

testClientsOf(OLDER_RELEASES);

test("with oldClients, 0.1.0 reads the state, and sees the health of a node that waits", async () => {
  const programs = await programsOf(FIRST_RELEASE);
  const dir = await temporaryDir();
  const [first] = serviceIn(dir).nodes;
  await first.start(TODAY, "start", "--public", "--old-clients", "--election-timeout", `${PATIENCE_MS}`, ...LISTEN);
  const certificateFile = join(first.dir, "service.pem");
  const server = { apiUrl: first.apiUrl, serviceCertificate: await readFile(certificateFile, "utf8") };
  const node = await start(join(dir, "second"), { ...joining(server), oldClients: true });
  // A node that waits has no certificate from the service.
  const dispatcher = new Agent({ connect: { rejectUnauthorized: false } });
  onTestFinished(() => dispatcher.destroy());
  expect(await (await fetch(`${node.apiUrl}/health`, { dispatcher })).json()).toEqual({ status: "ok" });
  await until(() => TODAY.run("trust", node.nodeId, ...voting(first.dir, first)));
  await node.ready;

  expect(await fetchingClient(programs, node).state()).toMatchObject({ channels: [{ peer: first.nodeId }] });
  for (const command of [programs.command, TODAY]) {
    expect(await command.run("status", "--url", first.apiUrl, "--service-cert", certificateFile)).toContain(
      first.nodeId,
    );
  }
});
