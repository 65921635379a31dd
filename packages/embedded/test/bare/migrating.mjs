/** The default application with one migration, so that `open` has to write. */
import { json, map, utf8Text } from "@sealane/kv";
import { defineApp, migration, recordsApp } from "@sealane/node/app";

const marks = map("marks", { key: utf8Text, value: json((value) => value) });
const mark = migration("mark", (tx) => tx.map(marks).put("a", 1));
const { migrations } = defineApp({ name: "marks", endpoints: {}, migrations: [mark] });

export const migrating = { ...recordsApp, migrations };
