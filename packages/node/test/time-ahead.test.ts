/** Questions about a time, while writes get a time in the future. */
import { expect, it } from "vitest";
import { everyone } from "../src/app/index.js";
import { appWith, minute, Service } from "./maps-world.js";

/** Writes at the minutes 1 and 2, and once with a clock that is ahead. It is minute 10 then. */
function serviceAhead() {
  const service = new Service(appWith({ browse: everyone }));
  const setClock = (at: number) => service.node.core.handle({ type: "clock", wallMs: Date.parse(minute(at)) }, 0);
  const write = (key: string, text: string) =>
    service.answerTo(service.send("ada", "POST", "/maps/notes", [[key, text]]));
  service.write("notes", { a: "old", b: "kept" });
  service.write("other", { a: "kept" });
  setClock(1_000);
  write("c", "late");
  setClock(10);
  return { service, setClock, txId: write("a", "new").body.txId };
}

const questions = (map: string, key: string, time: string) => [
  `/${map}/history?key=${key}&at=${time}`,
  `/${map}?at=${time}`,
  `/${map}/changes?until=${time}`,
];

it("a question is refused if a change with a time in the future may belong into its answer", () => {
  const { service } = serviceAhead();
  const paths = [minute(5), minute(10)].flatMap((time) => questions("notes", "a", time));
  expect(paths.map((path) => service.get(path).body.error?.code)).toEqual(paths.map(() => "conflict"));
});

it("other questions are answered, and all of them once the clocks have reached the ledger's time", () => {
  const { service, setClock, txId } = serviceAhead();
  const valueAt = (key: string, at: string) => service.get(`/notes/history?key=${key}&at=${at}`).body.change?.value;
  expect([valueAt("a", minute(1)), valueAt("b", minute(10))]).toEqual(["old", "kept"]);
  expect([valueAt("a", txId), valueAt("a", minute(1_000))]).toEqual(["new", "new"]);
  for (const path of [...questions("notes", "a", minute(1)), ...questions("other", "a", minute(9))])
    expect(service.get(path).status, path).toBe(200);
  setClock(1_001);
  for (const path of questions("notes", "a", minute(10))) expect(service.get(path).status, path).toBe(200);
});
