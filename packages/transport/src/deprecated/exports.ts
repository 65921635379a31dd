/** What `@sealane/transport` exported in 0.1.0, and keeps for programs of that release. */
export {
  /** @deprecated Import it from `@sealane/transport/tcp`. */
  BUFFER_BYTES_MAX,
  /** @deprecated Use its value, 8 KiB. */
  COPY_BYTES_MAX,
  /** @deprecated Use its value, 64 MiB. */
  FRAME_BYTES_MAX,
  /** @deprecated Use its value, 64 KiB. */
  UNPROVEN_FRAME_BYTES_MAX,
} from "../limits.js";
