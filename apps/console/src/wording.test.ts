import { createServiceIdentity, pemEncode } from "@sealane/crypto";
import { nativeSuite } from "@sealane/crypto/native";
import { expect, test } from "vitest";
import { endingCertificate } from "./wording.js";

test("a certificate that an earlier version made is reported 90 days before it ends", () => {
  const notAfter = new Date("2036-06-01");
  const { certificate } = createServiceIdentity(nativeSuite, { name: "old", notBefore: new Date(0), notAfter });
  const pem = pemEncode("CERTIFICATE", certificate);
  expect(endingCertificate(pem, Date.parse("2036-03-01"))).toBeUndefined();
  expect(endingCertificate(pem, Date.parse("2036-05-22"))).toContain("ends in 10 days");
});
