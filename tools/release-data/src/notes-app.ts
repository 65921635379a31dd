/**
 * The application whose data each release has stored. It is written once for 0.1.0, and once for
 * later releases. Today's library runs the same code.
 */
import { createHash } from "node:crypto";
import type { Reader, Transaction } from "@sealane/kv";
import type { App } from "@sealane/node";
import { z } from "zod";
import { FIRST_RELEASE, type Library } from "./programs.js";

export const SESSION_MS = 3_600_000;

const Note = z.strictObject({ text: z.string() });

export function notesApp(release: string, { kv, node }: Pick<Library, "kv" | "node">): App {
  const notes = kv.map("notes", { key: kv.utf8Text, value: kv.utf8Text });
  const lengths = kv.map("public:lengths", { key: kv.utf8Text, value: kv.u64 });
  const show = (state: Reader, id = "") => ({ text: state.map(notes).get(id), length: state.map(lengths).get(id) });
  const remove = (tx: Transaction, id = "") => ({ removed: tx.map(notes).delete(id) && tx.map(lengths).delete(id) });
  /** The text is also what the application claims. */
  const store = (tx: Transaction, id: string | undefined, text: string) => {
    tx.map(notes).put(id ?? "", text);
    tx.map(lengths).put(id ?? "", text.length);
    return { claimsDigest: new Uint8Array(createHash("sha256").update(text).digest()) };
  };
  if (release === FIRST_RELEASE) {
    return node.defineApp({
      name: "notes",
      shownMaps: [notes],
      reads: { "GET /notes/:id": (state, { params }) => ({ body: show(state, params.id) }) },
      histories: { "GET /notes/:id/history": ({ params }) => node.keyHistory(notes, params.id ?? "") },
      writes: {
        "PUT /notes/:id": {
          body: Note,
          handler: (tx, { params, body }) => ({ body: {}, ...store(tx, params.id, body.text) }),
        },
        "DELETE /notes/:id": { handler: (tx, { params }) => ({ body: remove(tx, params.id) }) },
      },
    });
  }
  const sessions = kv.map("sessions", { key: kv.utf8Text, value: kv.u64 });
  const allow = node.role("editor");
  return node.defineApp({
    name: "notes",
    shownMaps: [notes],
    authenticate: [node.apiKey()],
    inspect: node.everyone,
    migrations: [node.migration("add a first note", (tx) => void store(tx, "first", "from a migration"))],
    endpoints: {
      "GET /notes/:id": node.read({ allow, handler: (state, { params }) => show(state, params.id) }),
      "GET /notes/:id/history": node.history({ allow, map: notes, key: ({ params }) => params.id }),
      "PUT /notes/:id": node.write({
        allow,
        body: Note,
        handler: (tx, { params, body }) => node.detailed({}, store(tx, params.id, body.text)),
      }),
      "DELETE /notes/:id": node.write({ allow, handler: (tx, { params }) => remove(tx, params.id) }),
      "GET /sessions": node.read({ allow, handler: (state) => ({ sessions: [...state.map(sessions).entries()] }) }),
      "POST /sessions": node.write({
        allow,
        handler(tx, { now }) {
          const id = `session-${tx.map(sessions).size}`;
          tx.map(sessions).put(id, now);
          node.expireAt(tx, sessions, id, now + SESSION_MS);
          return { id };
        },
      }),
    },
  });
}
