import { expect, test } from "vitest";
import { RFC_6979 } from "../testing/vectors.js";
import { nativeTokenSignatures } from "./native-token-signatures.js";

const hex = (text: string) => Buffer.from(text, "hex");
const url = (text: string) => hex(text).toString("base64url");

function ecdsa(algorithm: string, crv: "P-256" | "P-384") {
  const { x, y, r, s } = RFC_6979[crv];
  return ["RFC 6979", algorithm, { kty: "EC", crv, x: url(x), y: url(y) }, "sample", hex(r + s)] as const;
}

test.each([
  ecdsa("ES256", "P-256"),
  ecdsa("ES384", "P-384"),
  [
    "RFC 8032 §7.1",
    "EdDSA",
    { kty: "OKP", crv: "Ed25519", x: url("d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a") },
    "",
    hex(
      "e5564300c360ac729086e2cc806e828a84877f1eb8e5d974d873e065224901555fb8821590a33bacc61e39701cf9b46bd25bf5f0595bbe24655141438e7a100b",
    ),
  ],
  [
    "RFC 7515, Appendix A.2",
    "RS256",
    {
      kty: "RSA",
      e: "AQAB",
      n: "ofgWCuLjybRlzo0tZWJjNiuSfb4p4fAkd_wWJcyQoTbji9k0l8W26mPddxHmfHQp-Vaw-4qPCJrcS2mJPMEzP1Pt0Bm4d4QlL-yRT-SFd2lZS-pCgNMsD1W_YpRPEwOWvG6b32690r2jZ47soMZo9wGzjb_7OMg0LOL-bSf63kpaSHSXndS5z5rexMdbBYUsLA9e-KXBdQOS-UTo7WTBEMa2R2CapHg665xsmtdVMTBQY4uDZlxvb3qCo5ZwKh9kG4LT6_I5IhlJH7aGhyxXFvUK-DWNmoudF8NAco9_h9iaGNj8q2ethFkMLs91kzk2PAcDTW9gb54h4FRWyuXpoQ",
    },
    "eyJhbGciOiJSUzI1NiJ9.eyJpc3MiOiJqb2UiLA0KICJleHAiOjEzMDA4MTkzODAsDQogImh0dHA6Ly9leGFtcGxlLmNvbS9pc19yb290Ijp0cnVlfQ",
    Buffer.from(
      "cC4hiUPoj9Eetdgtv3hF80EGrhuB__dzERat0XF9g2VtQgr9PJbu3XOiZj5RZmh7AAuHIm4Bh-0Qc_lF5YKt_O8W2Fp5jujGbds9uJdbF9CUAr7t1dnZcAcQjbKBYNX4BAynRFdiuB--f_nZLgrnbyTyWzO75vRK5h6xBArLIARNPvkSjtQBMHlb1L07Qe7K0GarZRmB_eSN9383LcOLn6_dO--xi12jzDwusC-eOkHWEsqtFZESc6BfI7noOPqvhJ1phCnvWh6IeYI2w9QOYEUipUTI8np6LbgGY9Fs98rqVt5AXLIhWkWywlVmtVrBp0igcN_IoypGlUPQGe77Rw",
      "base64url",
    ),
  ],
])("%s: the signature with %s verifies, but not for another message", (_, algorithm, key, message, signature) => {
  expect(nativeTokenSignatures.verify(algorithm, key, Buffer.from(message), signature)).toBe(true);
  expect(nativeTokenSignatures.verify(algorithm, key, Buffer.from(`${message}.`), signature)).toBe(false);
});
