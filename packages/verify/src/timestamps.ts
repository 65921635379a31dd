/**
 * Entry point `@sealane/verify/timestamps`: the time stamps of RFC 3161. It needs Node.js, because
 * most authorities sign with RSA.
 */
export { timestampAuthority } from "./timestamp/authority.js";
export { readTimestamp, type Token, timestampRequest } from "./timestamp/token.js";
