export { registerApp } from "./app.js";
export { type Deed, deedBytes, verifyDeed } from "./deed.js";
