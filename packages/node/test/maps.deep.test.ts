/** Checks the routes that show a node's maps, and compares their pages with a model. */
import { connect } from "@sealane/client";
import { fieldsOf } from "@sealane/wire";
import { expect, it, onTestFinished } from "vitest";
import { everyone } from "../src/app/index.js";
import { KEYS_SEEN_MAX } from "../src/core/features/maps/map-keys.js";
import { startCluster } from "../src/testing.js";
import { appWith, compareWithModel, Service } from "./maps-world.js";

it("pages agree with a model, at every moment and in every period", () => compareWithModel(60));

it.each(["ascending", "descending"])(
  "pages of the past lose no key among thousands that came and went, %s",
  (order) => {
    const service = new Service(appWith({ browse: everyone }));
    const keys = Array.from({ length: 2 * KEYS_SEEN_MAX + 50 }, (_, index) => `${index}`.padStart(4, "0"));
    const setAll = (some: readonly string[], value: string | null): void => {
      for (let first = 0; first < some.length; first += 20)
        service.write("notes", Object.fromEntries(some.slice(first, first + 20).map((key) => [key, value])));
    };
    const old = keys.filter((_, index) => index % 1_000 < 2 || index === KEYS_SEEN_MAX - 1);
    const { txId } = service.write("notes", Object.fromEntries(old.map((key) => [key, "old"])));
    const then = (order === "ascending" ? old : old.toReversed()).map((key) => ({ key, value: "old" }));
    for (const value of ["new", null]) {
      setAll(keys, value);
      expect(service.all(`/notes?at=${txId}&order=${order}`, "entries", "after")).toMatchObject(then);
    }
    expect(service.get("").body.maps).toContainEqual({ name: "notes", size: 0, isPublic: false });
  },
);

it.each([
  [{}, "forbidden"],
  [{ development: true }, "top secret"],
])("each real node with the options %o answers a question about a private map with: %s", async (options, expected) => {
  const cluster = await startCluster({ public: true, app: appWith(), nodes: 2, ...options });
  onTestFinished(() => cluster.stop());
  for (const url of cluster.urls) {
    const client = connect({ ...cluster, urls: [url] });
    onTestFinished(() => client.close());
    await client.call("POST /maps/salaries", { body: [[url, "top secret"]] });
    const page = client.call("GET /node/maps/salaries", { query: { prefix: url } });
    expect(
      await page.then(
        (answer) => fieldsOf(fieldsOf(fieldsOf(answer).entries)[0]).value,
        ({ code }) => code,
      ),
    ).toBe(expected);
  }
});
