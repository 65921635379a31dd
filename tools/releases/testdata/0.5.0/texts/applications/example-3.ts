import { readFileSync } from "node:fs";
import { PGlite } from "@electric-sql/pglite";
import { connect } from "sealane/client";
import { followToTable } from "sealane/client/follow";

const serviceCertificate = readFileSync("node0/service.pem", "utf8");
const headers = () => ({ "x-api-key": process.env.BANK_API_KEY ?? "" });
const api = connect({ urls: ["https://localhost:8001"], serviceCertificate, headers, numbers: "exact" });
const database = new PGlite();
// Without `watch: false`, it runs until its `signal` ends it.
await followToTable(api, { serviceCertificate, endpoint: "/changes", database, table: "changes", watch: false });

const { rows } = await database.query(
  "SELECT value->'balance' AS balance FROM changes WHERE key = 'ada' ORDER BY seqno",
);
rows; // => [{ balance: 100 }, { balance: 30 }]
await database.close();
