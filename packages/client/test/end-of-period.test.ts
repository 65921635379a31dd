import { expect, onTestFinished, test, vi } from "vitest";
import { Auditor } from "../src/auditor.js";
import { connect } from "../src/index.js";
import { Proofs } from "../src/proofs.js";

test("a signal ends the wait for the end of a period", async () => {
  const stop = new AbortController();
  // The signal aborts after the service has answered, and before the second is over.
  const check = vi.spyOn(Auditor.prototype, "check").mockImplementation(async () => {
    setTimeout(() => stop.abort());
    return { issuedAt: 1 };
  });
  onTestFinished(() => check.mockRestore());
  const proofs = new Proofs(connect({ urls: ["https://a.example"] }), { serviceCertificate: "" });
  await expect(proofs.endOfPeriod({ signal: stop.signal })).rejects.toMatchObject({ code: "aborted" });
});
