import { describe, expect, it } from "vitest";
import { SendQueue } from "./send-queue.js";

const bytes = (...values: number[]): Uint8Array => Uint8Array.from(values);

describe("SendQueue", () => {
  it("keeps only the newest consensus header, and sends it first", () => {
    const queue = new SendQueue(10);
    queue.putForwarded(bytes(1), bytes(2));
    queue.putConsensus(bytes(3));
    queue.putConsensus(bytes(4));
    expect(queue.take()).toEqual({ frameType: 1, header: bytes(4), plaintext: bytes() });
    expect(queue.take()).toEqual({ frameType: 2, header: bytes(1), plaintext: bytes(2) });
    expect(queue.take()).toBeUndefined();
  });

  it("keeps ten forwarded records in order, and refuses the eleventh", () => {
    const queue = new SendQueue(10);
    for (let i = 0; i < 10; i++) expect(queue.putForwarded(bytes(i), bytes())).toBe(true);
    expect(queue.putForwarded(bytes(99), bytes())).toBe(false);
    for (let i = 0; i < 10; i++) expect(queue.take()?.header).toEqual(bytes(i));
    expect(queue.take()).toBeUndefined();
  });

  it("holds copies, so the caller may reuse its buffers", () => {
    const queue = new SendQueue(10);
    const header = bytes(1);
    const plaintext = bytes(2);
    queue.putConsensus(header);
    queue.putForwarded(header, plaintext);
    header[0] = 9;
    plaintext[0] = 9;
    expect([queue.take()?.header, queue.take()?.plaintext]).toEqual([bytes(1), bytes(2)]);
  });

  it("forgets everything when cleared", () => {
    const queue = new SendQueue(10);
    queue.putConsensus(bytes(1));
    queue.putForwarded(bytes(1), bytes(2));
    queue.clear();
    expect(queue.take()).toBeUndefined();
  });
});
