/** Entry point `@sealane/verify`. */
export { verifyReceipt } from "./receipt/verify-receipt.js";
