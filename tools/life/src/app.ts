/**
 * The application of the service, in each of its versions. It takes the library of any release.
 * Each version has one more migration, and its codec refuses the values of all other versions.
 */
import type { App } from "@sealane/node";
import type { Library } from "@sealane/release-data/programs";
import { fieldsOf, formatTxId } from "@sealane/wire";

export const MAP = "accounts";
export const ROLE = "clerk";

export interface Account {
  readonly amount: number;
  /** The version of the application that wrote this value. */
  readonly form: number;
}

export function migrationName(version: number): string {
  return `bring the accounts to form ${version}`;
}

export function accountsApp({ kv, node }: Pick<Library, "kv" | "node">, version: number): App {
  const accounts = accountsOf(kv, version);
  const allow = node.role(ROLE);
  const migrations = Array.from({ length: version }, (_, before) =>
    node.migration(migrationName(before + 1), {
      map: accountsOf(kv, before),
      each: (tx, id, { amount }) => void tx.map(accountsOf(kv, before + 1)).put(id, { amount, form: before + 1 }),
    }),
  );
  const app = node.defineApp({
    name: MAP,
    authenticate: [node.apiKey()],
    inspect: node.everyone,
    browse: allow,
    migrations,
    endpoints: {
      "GET /accounts": node.read({ allow, handler: (state) => ({ accounts: [...state.map(accounts).entries()] }) }),
      "GET /accounts/:id": node.read({ allow, handler: (state, { params }) => state.map(accounts).get(params.id) }),
      "PUT /accounts/:id/:amount": node.write({
        allow,
        handler(tx, { params, now }) {
          tx.map(accounts).put(params.id, { amount: Number(params.amount), form: version });
          return { now };
        },
      }),
      // Calls with one path keep their order.
      "PUT /accounts/:id": node.write({
        allow,
        handler(tx, { params, query, now }) {
          const written = query.if === undefined ? undefined : tx.map(accounts).versionOf(params.id);
          if (query.if !== (written && formatTxId(written))) throw new node.RequestError("conflict", "It has changed.");
          tx.map(accounts).put(params.id, { amount: Number(query.amount), form: version });
          return { now };
        },
      }),
      "DELETE /accounts/:id": node.write({
        allow,
        handler(tx, { params, now }) {
          tx.map(accounts).delete(params.id);
          return { now };
        },
      }),
      "GET /accounts/:id/history": node.history({ allow, map: accounts, key: ({ params }) => params.id }),
      "GET /changes": node.changes({ allow, map: accounts, prefix: () => "" }),
    },
  });
  // The service also keeps a log, with the routes of the default application.
  const ofRecords = node.recordsApp.routes.filter(({ segments: [first] }) => first !== "changes");
  return { ...app, routes: [...app.routes, ...ofRecords] };
}

/** Release 0.1.0 has no users and no migrations, and defines endpoints in another way. */
export function firstAccountsApp({ kv, node }: Pick<Library, "kv" | "node">): App {
  return node.defineApp({
    name: MAP,
    reads: {},
    writes: {
      "PUT /accounts/:id/:amount": {
        handler(tx, { params }) {
          tx.map(accountsOf(kv, 0)).put(params.id ?? "", { amount: Number(params.amount), form: 0 });
          return { body: {} };
        },
      },
    },
  });
}

function accountsOf(kv: Library["kv"], version: number) {
  const value = kv.json((given): Account => {
    const { amount, form } = fieldsOf(given);
    if (typeof amount !== "number" || form !== version) throw new TypeError(`expected an account of form ${version}`);
    return { amount, form };
  });
  return kv.map(MAP, { key: kv.utf8Text, value });
}
