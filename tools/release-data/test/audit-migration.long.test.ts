/** The log of a release is migrated in a real PostgreSQL, while its application writes. */
import { attachSql } from "@sealane/audit";
import { expect, test } from "vitest";
import { apiKey } from "../../../packages/audit/test/log.js";
import { useServer } from "../../../packages/audit/test/server.js";
import { programsOf } from "./support.js";

const { server, newDatabase, dumpOf, checked, exported } = useServer();

test.each(["0.4.0", "0.5.0", "0.6.0"])(
  "a migration from %s blocks no writer, waits for none, and keeps backups",
  async (release) => {
    const { library } = await programsOf(release);
    const { name, app, owner, session, open } = await newDatabase(
      "create table invoices (id int primary key, cents int)",
    );
    const { urls, serviceCertificate } = server.cluster;
    const tables = { invoices: { person: "id" } };
    const old = await library.audit.attach({ database: owner, urls, serviceCertificate, apiKey, relay: false, tables });
    await old.baseline();
    await app.query("insert into invoices values (1, 1)");
    await old.flush();
    await old.close();
    await owner.query(`grant usage on schema sealane_audit to clerk;
    grant select on all tables in schema public, sealane_audit to clerk;
    grant select on all sequences in schema sealane_audit to clerk`);

    // Both transactions stay open, so any wait for a lock would be an error.
    const slow = await session();
    for (const each of [app, slow, owner]) await each.query("set lock_timeout = '10s'");
    await slow.query("begin isolation level repeatable read; insert into invoices values (2, 1)");
    await owner.query(`begin; ${attachSql({ tables })}`);
    await app.query("update invoices set cents = 2");
    await owner.query("commit");
    const audit = await open({ tables });
    await slow.query("update invoices set cents = 3 where id = 2; commit");
    await app.query("update invoices set cents = 4");

    expect((await checked(audit)).findings).toEqual([]);
    const files = await Promise.all([1, 2].map((key) => exported(audit, { table: "invoices", key })));
    expect(files.map(({ isWhole, changes }) => [isWhole, ...changes.map(({ after }) => after.cents)])).toEqual([
      [true, 1, 2, 4],
      [true, 1, 3, 4],
    ]);
    expect(await audit.erase("1")).toBe(3);
    await dumpOf(name, "--username", "clerk");
  },
);
