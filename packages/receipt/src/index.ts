/** Entry point `@sealane/receipt`: registers the element `<sealane-receipt>`. */
export { ReceiptElement } from "./element.js";
export type { Proof } from "./link.js";
export type { Verdict } from "./verdict.js";
