/** What `@sealane/crypto` exported in 0.1.0, and keeps for programs of that release. */
export {
  /** @deprecated Use its value, 32. */
  AEAD_KEY_BYTES,
  /** @deprecated Use its value, 128. */
  AEAD_NONCE_BYTES_MAX,
  /** @deprecated Use its value, 8. */
  AEAD_NONCE_BYTES_MIN,
  /** @deprecated Use its value, 65,536. */
  RANDOM_BYTES_MAX,
} from "./suite.js";
export {
  /** @deprecated Use its value, 190. */
  WRAPPED_SECRET_BYTES_MAX,
} from "./suites/key-wrapping.js";
