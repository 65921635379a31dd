import { readFile } from "node:fs/promises";
import { serve } from "@sealane/test-support/s3";
import { describe, expect, test } from "vitest";
import { openStore } from "../src/store.js";
import { testStore } from "./store-suite.js";
import { temporary } from "./temporary.js";

describe("a directory", () => {
  testStore("writable", async () => ({ location: (await temporary())("store") }));
});

describe("a web server", () => {
  testStore("read-only", async () => {
    const at = await temporary();
    const { host } = await serve(({ url = "" }, response) => {
      readFile(at(url)).then(
        (bytes) => response.end(bytes),
        () => response.writeHead(404).end(),
      );
    });
    return { location: `http://${host}/log`, writtenAt: at("log") };
  });

  test("403 means a missing file, and other failures are errors", async () => {
    const { host, server } = await serve(({ url = "" }, response) => response.writeHead(Number(url.slice(1))).end());
    const store = await openStore(`http://${host}`);
    expect(await store.read("403", 1)).toBeUndefined();
    await expect(store.read("500", 1)).rejects.toMatchObject({ code: "store-failed" });
    server.close().closeAllConnections();
    await expect(store.read("200", 1)).rejects.toMatchObject({ code: "store-failed" });
  });
});

test.each(["", " ", "gs://bucket", "s3:", "http://ada:secret@127.0.0.1/log"])("%j is no location", async (text) => {
  const message = expect.not.stringContaining("secret");
  await expect(openStore(text)).rejects.toMatchObject({ name: "OperateError", code: "bad-option", message });
});
