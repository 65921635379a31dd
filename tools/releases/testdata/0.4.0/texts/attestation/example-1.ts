import { checkClaims, policyOf, requestQuote } from "@sealane/attestation";
import { madeUpAmd } from "@sealane/attestation/testing";

const amd = madeUpAmd(); // a real guest uses node:fs/promises and verifyQuote instead
const nodeId = "12".repeat(32); // SHA-256 of the key that the report binds
const quote = await requestQuote(amd.machine().files, nodeId);

const claims = amd.verifyQuote(quote, Date.now()); // Is it genuine?
checkClaims(claims, policyOf(claims), nodeId); // Is it allowed? Use your own policy.
claims.hostData.slice(0, 8); // => "bbbbbbbb"
