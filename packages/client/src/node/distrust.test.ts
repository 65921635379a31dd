import { expect, test } from "vitest";
import { distrust } from "./distrust.js";

/** An error of `fetch`, which wraps the one of the connection. */
function failed(code: string): Error {
  return new TypeError("fetch failed", { cause: Object.assign(new Error(code), { code }) });
}

test.each([
  ["DEPTH_ZERO_SELF_SIGNED_CERT", true, /members must let it in/],
  ["ERR_TLS_CERT_ALTNAME_INVALID", true, /for another host/],
  ["CERT_HAS_EXPIRED", true, /no longer valid.*clock of this machine: 2\d{3}-.*current service.pem/],
  ["CERT_NOT_YET_VALID", true, /not valid yet.*clock/],
  ["SELF_SIGNED_CERT_IN_CHAIN", false, /from another service/],
  ["UNABLE_TO_VERIFY_LEAF_SIGNATURE", false, /from another service/],
  ["ERR_SSL_WRONG_VERSION_NUMBER", false, /does not speak TLS/],
])("%s says why the server is refused", (code, mayEnd, reason) => {
  expect(distrust(failed(code))).toEqual({ mayEnd, reason: expect.stringMatching(reason) });
});

test.each(["ECONNREFUSED", "ECONNRESET", "ENOTFOUND", "UND_ERR_SOCKET"])("%s is not about a certificate", (code) => {
  expect(distrust(failed(code))).toBeUndefined();
  expect(distrust(new AggregateError([failed(code)]))).toBeUndefined();
});

test("a ring of causes ends", () => {
  const ring = new Error("a");
  ring.cause = ring;
  expect(distrust(ring)).toBeUndefined();
});
