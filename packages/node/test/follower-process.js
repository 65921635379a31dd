/** Follows to a table or a webhook until it is killed. Its one argument has the options as JSON. */
import { connect } from "@sealane/client";
import { followToTable, followToWebhook } from "@sealane/client/follow";
import pg from "pg";

const { urls, postgres, ...given } = JSON.parse(process.argv[2]);
const client = connect({ urls, serviceCertificate: given.serviceCertificate });
const options = { ...given, onRetry() {} };
if (postgres === undefined) await followToWebhook(client, options);
else await followToTable(client, { ...options, database: new pg.Pool(postgres).on("error", () => {}) });
