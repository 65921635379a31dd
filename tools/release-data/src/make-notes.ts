/**
 * Makes the service `notes` with the library of a release: an application on P-256, with a private
 * and a public map, claims, removals, a new ledger secret and a recovery. After 0.1.0 it also has a
 * user, a migration, an entry that expires, and an idempotency key. From 0.5.0 on, its cache is so
 * small that it has a page file.
 */
import { readFile, rm } from "node:fs/promises";
import { ask, commit, contentAt } from "./ask.js";
import { notesApp } from "./notes-app.js";
import { FIRST_RELEASE, hasEvents, type Programs, until, voting } from "./programs.js";
import { contentsOf, IDEMPOTENT, type NotesReport, receiptOf, type StoredReceipt } from "./report.js";

const NOTES = 6;
const CACHE_BYTES = 64 * 1024;

/** Writes the folder `notes` in the current directory. It is the directory of the only node. */
export async function makeNotes({ name, command, library }: Programs): Promise<NotesReport> {
  const { startNode } = library.node;
  const cache = hasEvents(name) && { cacheBytes: CACHE_BYTES };
  const options = { app: notesApp(name, library), snapshotEvery: 20, dataDir: "notes", ...cache };
  let node = await startNode({ ...options, service: { type: "new", curve: "P-256" } });
  const joining = { type: "join", url: node.apiUrl, serviceCertificate: node.serviceCertificate ?? "" } as const;
  const lost = await startNode({ ...options, dataDir: "lost", service: joining });
  await until(() => command.run("trust", lost.nodeId, ...voting("notes", node)));
  await lost.ready;
  const headers: Record<string, string> = {};
  if (name !== FIRST_RELEASE) {
    await command.run("user", "add", "ada", "--role", "editor", "--api-key", "ada.key", ...voting("notes", node));
    headers["x-api-key"] = (await readFile("ada.key", "utf8")).trim();
  }

  const paths = Array.from({ length: NOTES }, (_, number) => `/notes/n${number}`);
  const receipts: StoredReceipt[] = [];
  const writeAll = async (when: string): Promise<void> => {
    for (const path of paths) {
      const text = `${path} ${when}`;
      const txId = await commit(node, "PUT", path, { text }, headers);
      if (path === paths[0]) receipts.push({ ...(await receiptOf(node, txId)), claims: text });
    }
  };
  await writeAll("at first");
  await command.run("rotate-secret", ...voting("notes", node));
  await writeAll("with a new secret");
  const firstAnswer =
    name === FIRST_RELEASE ? undefined : await ask(node, "POST", "/sessions", undefined, { ...headers, ...IDEMPOTENT });

  await lost.stop();
  await node.stop();
  await rm("lost", { recursive: true });
  node = await startNode({ ...options, service: { type: "recover" } });
  await writeAll("after the recovery");
  const last = await commit(node, "DELETE", "/notes/n1", undefined, headers);
  const contents = await contentsOf(node, paths, last, headers);
  for (const path of name === FIRST_RELEASE ? [] : ["/notes/first", "/sessions", "/governance/users"]) {
    contents[path] = await contentAt(node, path, headers);
  }
  await node.stop();
  return { contents, headers, receipts, ...(firstAnswer && { firstAnswer }) };
}
