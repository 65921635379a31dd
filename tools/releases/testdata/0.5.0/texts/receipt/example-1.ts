import { linkTo, openLink } from "@sealane/receipt/link";

const receipt = new Uint8Array(500); // in COSE form, from `client.receipt(txId, { form: "cose" })`
const service = new Uint8Array(120); // `facts.serviceKey` of the same answer
const link = `https://example.com/receipt.html#${linkTo({ receipt, service })}`;
openLink(link).receipt.length; // => 500
