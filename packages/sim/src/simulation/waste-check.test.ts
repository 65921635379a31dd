import { expect, it } from "vitest";
import { WasteCheck } from "./waste-check.js";

/** A primary sends a backup one entry of 1 MiB in each message. */
function link(check = new WasteCheck()) {
  const tell = (id, peer, direction, seqno) => {
    const header = { kind: "append-entries", view: 2, prevSeqno: seqno - 1, seqno, entries: 1, bytes: 2 ** 20 };
    check.handleOutput({ id }, { type: "event", event: { type: "header", direction, peer, ...header } });
  };
  return (first, last, lost) => {
    for (let seqno = first; seqno <= last; seqno++) {
      tell("primary", "backup", "sent", seqno);
      if (seqno !== lost) tell("backup", "primary", "received", seqno);
    }
  };
}

it("a primary may go back after each lost message", () => {
  const send = link();
  send(1, 8, 1);
  for (let first = 1; first < 100; first += 8) expect(() => send(first, first + 15, first + 8)).not.toThrow();
});

it("a primary that keeps going back although nothing is lost fails the check", () => {
  const send = link();
  for (let round = 0; round < 3; round++) send(1, 8);
  expect(() => send(1, 8)).toThrow("although nothing was lost");
});

it("the answer to a late message excuses one repetition when it arrives, and no other answer does", () => {
  const check = new WasteCheck();
  const send = link(check);
  const tell = (id, peer, direction, kind) =>
    check.handleOutput({ id }, { type: "event", event: { type: "header", direction, peer, kind, entries: 0 } });
  tell("backup", "primary", "received", "a late heartbeat");
  for (const answer of ["its answer", "another"]) tell("backup", "primary", "sent", answer);
  for (let round = 0; round < 3; round++) send(1, 8);
  for (const answer of ["its answer", "another"]) tell("primary", "backup", "received", answer);
  send(1, 8);
  expect(() => send(1, 8)).toThrow("although nothing was lost");
});

it("a lost message does not excuse more than a window", () => {
  const send = link();
  send(1, 30, 1);
  send(1, 8);
  expect(() => send(9, 30)).toThrow("has repeated more than a window");
});
