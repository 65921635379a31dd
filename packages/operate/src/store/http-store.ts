/** A web server as a store. It can only be read, and has no list of its files. */
import type { FileStore } from "@sealane/ledger/backup";
import { request } from "../bodies.js";
import { OperateError } from "../errors.js";

export const NOT_OWN = "the place must be a directory or s3://BUCKET/PREFIX";

export function httpStore(location: string): FileStore {
  if (!URL.canParse(location) || /[@?#]/.test(location))
    throw new OperateError("bad-option", "expected an address without login or query, such as https://example.com/log");
  const base = location.replace(/\/$/, "");
  const refuse = () => Promise.reject(new OperateError("bad-option", NOT_OWN));
  return {
    location,
    async read(name, bytesMax) {
      const { status, body, through } = await request(`${base}/${name}`, bytesMax);
      if (status === 200) return body;
      // A public bucket says 403 for a file that it does not have.
      if (status === 404 || status === 403) return undefined;
      throw new OperateError("store-failed", `${base}/${name} answers with HTTP ${status}${through}`);
    },
    list: refuse,
    write: refuse,
    remove: refuse,
    removeFolder: refuse,
    locate: async () => [base],
  };
}
