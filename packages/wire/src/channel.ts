/**
 * The messages of the key exchange and the trailer of a record (docs/spec/channel.md §2 and §3).
 */
export {
  CERTIFICATE_BYTES_MAX,
  type ChannelConfirm,
  type ChannelFinal,
  type ChannelInit,
  type ChannelInitFields,
  type ChannelResponse,
  type ChannelResponseFields,
  decodeHandshake,
  decodeRecordTrailer,
  encodeConfirm,
  encodeFinalUnsigned,
  encodeInitUnsigned,
  encodeRecordTrailer,
  encodeResponseUnsigned,
  HANDSHAKE_ID_BYTES,
  HANDSHAKE_NONCE_BYTES,
  type HandshakeMessage,
  RECORD_TRAILER_BYTES,
  type RecordTrailer,
} from "./channel/handshake.js";
export {
  type ChannelFinalV1,
  type ChannelInitV1,
  type ChannelResponseV1,
  decodeHandshakeV1,
  encodeHandshakeV1,
  type HandshakeMessageV1,
  V1_FIELD_BYTES_MAX,
} from "./channel/handshake-v1.js";
