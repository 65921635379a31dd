/**
 * Reads JSON documents. Each document has one strict shape, and the first mistake in it becomes one
 * sentence.
 */
import { ADDRESS_CHARS_MAX, splitAddress } from "../base/address.js";
import { fromBase64, fromUtf8 } from "../base/bytes.js";
import { WireError } from "../base/errors.js";
import { isNodeId, type NodeId, parseTxId, type Seqno, VIEW_MAX, type View } from "../base/ids.js";
import { fieldName } from "./schema.js";
import { integer, Misfit, type Shape, text } from "./shape.js";

/** A P-384 certificate has about 1 KiB. */
const PEM_CHARS_MAX = 32 * 1024;
/** In an error message, the name of an unknown field is cut to this length. */
const NAME_CHARS_MAX = 40;

/**
 * Parses JSON, given as text or as UTF-8 bytes.
 * @throws {WireError} `malformed` when it is not JSON, `utf8` when the bytes are not UTF-8.
 */
export function parseJson(text: string | Uint8Array): unknown {
  const json = typeof text === "string" ? text : fromUtf8(text);
  try {
    return JSON.parse(json);
  } catch {
    // The engine's error is not kept as the cause: it quotes the text, which may contain a secret.
    throw new WireError("malformed", "the text is not JSON");
  }
}

export interface Parser<T> {
  /**
   * Reads a document from what `JSON.parse` returned.
   * @throws {WireError} `malformed` with one sentence that names the field.
   */
  // biome-ignore lint/style/useShorthandFunctionType: only so do editors show this text at a call
  (value: unknown): T;
}

/* @__NO_SIDE_EFFECTS__ */
export function documentParser<T>(name: string, shape: Shape<T>): Parser<T> {
  return (value) => {
    try {
      return shape(value);
    } catch (error) {
      if (error instanceof Misfit) throw new WireError("malformed", sentence(name, error));
      throw error;
    }
  };
}

function sentence(name: string, { message, path, unknownField }: Misfit): string {
  const where = fieldName(path);
  if (unknownField !== undefined) {
    const unknown = unknownField.slice(0, NAME_CHARS_MAX);
    return `the ${name} has an unknown field ${JSON.stringify(where === "" ? unknown : `${where}.${unknown}`)}`;
  }
  return where === "" ? `the ${name} is wrong: ${message}` : `the field "${where}" of the ${name} is wrong: ${message}`;
}

/* @__NO_SIDE_EFFECTS__ */
function passes(parse: (value: string) => unknown): (value: string) => boolean {
  return (value) => {
    try {
      parse(value);
      return true;
    } catch {
      return false;
    }
  };
}

export const AddressText = text(
  ADDRESS_CHARS_MAX,
  (value) => splitAddress(value) !== undefined,
  'expected "host:port"',
);

export const TxIdText = text(32, passes(parseTxId), 'expected a transaction id, "view.seqno"');

/** A SHA-256 hash in hex. The id of a member or a service is the hash of its public key. */
export const Sha256Text = text(64, isNodeId, "expected 64 lower-case hex digits");

// These casts are safe, because each shape makes the checks of its branded type.
export const NodeIdText = Sha256Text as Shape<NodeId>;
export const ViewNumber = integer(0, VIEW_MAX) as Shape<View>;
export const SeqnoNumber = integer() as Shape<Seqno>;

export const CertificatePem = pem("CERTIFICATE");
export const PrivateKeyPem = pem("PRIVATE KEY");
export const PublicKeyPem = pem("PUBLIC KEY");

/** Base64 of `bytesMin` to `bytesMax` bytes. */
/* @__NO_SIDE_EFFECTS__ */
export function base64Text(bytesMin: number, bytesMax: number): Shape<string> {
  const check = (value: string): void => {
    const { length } = fromBase64(value);
    if (length < bytesMin || length > bytesMax) throw new RangeError("wrong length");
  };
  const size = bytesMin === bytesMax ? `${bytesMin}` : `${bytesMin} to ${bytesMax}`;
  return text(4 * Math.ceil(bytesMax / 3), passes(check), `expected the base64 text of ${size} bytes`);
}

/**
 * Base64 of at most `bytesMax` bytes. Unlike the texts above, the parsed document contains the
 * bytes: they may be many, and should be decoded only once.
 */
/* @__NO_SIDE_EFFECTS__ */
export function base64Bytes(bytesMax: number): Shape<Uint8Array> {
  const encoded = text(4 * Math.ceil(bytesMax / 3));
  return (value) => {
    try {
      return fromBase64(encoded(value));
    } catch (error) {
      throw error instanceof Misfit ? error : new Misfit("expected base64 text");
    }
  };
}

/** Checks only the outer form of a PEM text. The crypto package reads what is inside. */
/* @__NO_SIDE_EFFECTS__ */
function pem(label: string): Shape<string> {
  const form = new RegExp(`^-----BEGIN ${label}-----\\r?\\n[A-Za-z0-9+/=\\r\\n]+-----END ${label}-----\\r?\\n?$`);
  return text(PEM_CHARS_MAX, (value) => form.test(value), `expected a PEM text "${label}"`);
}
