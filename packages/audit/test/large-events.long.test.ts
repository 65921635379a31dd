import { expect, test } from "vitest";
import { queryAlone } from "../src/database.js";
import { storedAt } from "../src/events/stored.js";
import { useServer } from "./server.js";

const server = useServer();

test("large events are read a few at a time, and keep their places among small ones", async () => {
  const { app, owner, open } = await server.newDatabase("create table files (id int primary key, content text)");
  await open({ tables: { files: {} } });
  await app.query("insert into files select n, repeat('x', n % 2 * 2100000) from generate_series(1, 7) as n");
  const query = queryAlone(owner, 60_000);
  const found = await query("select id, 0 as number from events where what = 'insert' order by id desc");
  const groups = [];
  for await (const events of storedAt(query, [{ id: 0, number: 0 }, ...found]))
    groups.push(events.map(({ after }) => after?.[0]).join());
  expect(groups).toEqual([",7,6,5", "4,3,2,1"]);
});
