import { connect } from "@sealane/client";

// This replaces a service with three changes of one record.
const pages = [
  { changes: [{ txId: "2.3", value: "draft" }], from: 1, to: 9, next: 4 },
  {
    changes: [
      { txId: "2.7", value: "final" },
      { txId: "3.9", removed: true },
    ],
    from: 4,
    to: 9,
    next: null,
  },
];
const fetch = async (url: string) => Response.json(pages[url.includes("from=4") ? 1 : 0]);

const client = connect({ urls: ["https://127.0.0.1:8001"], fetch });
const values: unknown[] = [];
for await (const change of client.history("report", { signal: AbortSignal.timeout(5_000) }))
  values.push("removed" in change ? null : change.value);
if (JSON.stringify(values) !== '["draft","final",null]') throw new Error("all committed changes, the oldest first");
