/**
 * Decides whether a host in a certificate is an IP address or a DNS name, and checks it strictly.
 */

export interface Host {
  readonly type: "ip" | "dns";
  readonly text: string;
}

/** The limit of RFC 1035 §2.3.4, for a name as text. */
const DNS_CHARACTERS_MAX = 253;
const DNS_LABEL = /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/i;
const IPV4_PART = /^(0|[1-9][0-9]{0,2})$/;
const IPV6_PART = /^[0-9a-f]{1,4}$/i;

/**
 * Reads a host.
 * @param text - Such as "10.0.0.1", "::1" or "node-1.example". It has no brackets, port, zone or
 * wildcard, and no IPv4 address inside an IPv6 address.
 * @throws {RangeError} for any other text.
 */
export function parseHost(text: string): Host {
  if (isIpv4(text) || isIpv6(text)) return { type: "ip", text };
  if (isDnsName(text)) return { type: "dns", text };
  throw new RangeError("a host is an IPv4 address, an IPv6 address or a DNS name");
}

/** @param text - An address that `parseHost` has accepted. @returns 4 or 16 bytes. */
export function addressBytes(text: string): Uint8Array {
  if (isIpv4(text)) return Uint8Array.from(text.split("."), Number);
  const [front = [], back = []] = text.split("::").map((half) => (half === "" ? [] : half.split(":")));
  const groups = [...front, ...Array.from({ length: 8 - front.length - back.length }, () => "0"), ...back];
  return Uint8Array.from(groups.map((group) => Number.parseInt(group, 16)).flatMap((word) => [word >> 8, word & 0xff]));
}

function isIpv4(text: string): boolean {
  const parts = text.split(".");
  return parts.length === 4 && parts.every((part) => IPV4_PART.test(part) && Number(part) <= 255);
}

/**
 * Accepts forms 1 and 2 of RFC 4291 §2.2: eight groups, or fewer with one "::" for the missing
 * ones.
 */
function isIpv6(text: string): boolean {
  const halves = text.split("::");
  if (halves.length > 2) return false;
  const groups = halves.flatMap((half) => (half === "" ? [] : half.split(":")));
  if (!groups.every((group) => IPV6_PART.test(group))) return false;
  return halves.length === 2 ? groups.length <= 7 : groups.length === 8;
}

/**
 * The last label must not be a number, or the name would look like an IP address (RFC 1123 §2.1).
 */
function isDnsName(text: string): boolean {
  const labels = text.split(".");
  if (text.length > DNS_CHARACTERS_MAX || !labels.every((label) => DNS_LABEL.test(label))) return false;
  return !/^[0-9]+$/.test(labels.at(-1) ?? "");
}
