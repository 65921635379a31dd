import { createClient } from "@sealane/client";

// Stands for a service whose record was written three times.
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
const fetch = async (url: string) => ({
  status: 200,
  text: async () => JSON.stringify(pages[url.includes("from=4") ? 1 : 0]),
});

const client = createClient({ urls: ["https://127.0.0.1:8001"], fetch });
const values: unknown[] = [];
for await (const change of client.history("report", { signal: AbortSignal.timeout(5_000) }))
  values.push("removed" in change ? null : change.value);
if (JSON.stringify(values) !== '["draft","final",null]') throw new Error("every committed change, the oldest first");
