/**
 * Keeps what a published log cannot make again from the entries (docs/spec/witnesses.md §12), and
 * the settings with which a service continues it. So each backup and each node has them. The node
 * only stores the texts. Some of them are secret, and no other route shows this table.
 */
import { map, type Reader, utf8Text } from "@sealane/kv";
import { parseExactJson } from "@sealane/wire/api";
import { shape } from "@sealane/wire/internal";
import type { Feature } from "../../feature.js";
import { PAGE_BYTES_MAX } from "../../past/page.js";

const keptLog = map("sealane.log", { key: utf8Text, value: utf8Text });
const Rows = shape.anyList(shape.object({ name: shape.anyText, text: shape.anyText }));

/** The rows of time stamps come last. They are many, and the rows before them are few. */
const STAMP = "stamp/";

/** The texts of all rows but the time stamps, by their names. */
export type KeptHead = Readonly<Record<string, string>>;

export function keptHead(state: Reader): KeptHead {
  return Object.fromEntries(state.map(keptLog).entries({ lt: STAMP }));
}

export const keptLogRoutes: NonNullable<Feature["routes"]> = {
  "GET /node/log": {
    type: "read",
    parameters: ["after"],
    run(state, { query: { after = "" } }) {
      const rows: object[] = [];
      let bytes = 0;
      for (const [name, text] of state.map(keptLog).entries({ gt: after })) {
        if (bytes > PAGE_BYTES_MAX) break;
        bytes += text.length;
        rows.push({ name, text });
      }
      return { rows };
    },
  },
  "POST /node/log": {
    type: "write",
    run(tx, { body }) {
      for (const { name, text } of Rows(parseExactJson(body))) tx.map(keptLog).put(name, text);
      return {};
    },
  },
};
