/**
 * Entry point `@sealane/attestation/testing`: made-up processors for tests. Anyone can compute
 * their keys, so their quotes prove nothing, and `verifyQuote` refuses them.
 */
export { type MachineOptions, type MadeUpAmd, type MadeUpMachine, madeUpAmd } from "./testing/made-up-amd.js";
