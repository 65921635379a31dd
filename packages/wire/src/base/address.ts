/** Network addresses as text, `host:port`. */
import { WireError } from "./errors.js";

/** Longest DNS name, without the dot of the root (RFC 1035 §2.3.4). */
const HOST_CHARS_MAX = 253;
/** Longest address: a host, a colon and five digits. */
export const ADDRESS_CHARS_MAX = HOST_CHARS_MAX + 1 + 5;

const DNS_NAME = /^[A-Za-z0-9_]([A-Za-z0-9_-]{0,61}[A-Za-z0-9_])?(\.[A-Za-z0-9_]([A-Za-z0-9_-]{0,61}[A-Za-z0-9_])?)*$/;
/** Programs that resolve names read a name that ends in a number as an IPv4 address. */
const ENDS_IN_NUMBER = /(^|\.)[0-9]+$/;
const IPV4 = /^((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])(\.(?!$)|$)){4}$/;
const IPV6_GROUP = /^[0-9A-Fa-f]{1,4}$/;
const PORT = /^[1-9][0-9]{0,4}$/;

export interface Address {
  /** A DNS name, an IPv4 address, or an IPv6 address without brackets. */
  readonly host: string;
  /** 1 to 65,535. */
  readonly port: number;
}

/**
 * Reads an address, for example `node0.example:7001`, `127.0.0.1:7001` or `[::1]:7001`.
 * @throws {WireError} `malformed`.
 */
export function parseAddress(text: string): Address {
  const address = splitAddress(text);
  if (address === undefined) {
    throw new WireError("malformed", 'an address has the form "host:port", for example 127.0.0.1:7001 or [::1]:7001');
  }
  return address;
}

/** Returns the text of an address. An IPv6 address gets brackets. */
export function formatAddress({ host, port }: Address): string {
  return host.includes(":") ? `[${host}]:${port}` : `${host}:${port}`;
}

/** Like `parseAddress`, but returns `undefined` when the text is not an address. */
export function splitAddress(text: string): Address | undefined {
  if (text.length > ADDRESS_CHARS_MAX) return undefined;
  const colon = text.lastIndexOf(":");
  const portText = text.slice(colon + 1);
  if (colon < 1 || !PORT.test(portText)) return undefined;
  const port = Number(portText);
  if (port > 0xffff) return undefined;
  const name = text.slice(0, colon);
  if (name.startsWith("[") && name.endsWith("]")) {
    const host = name.slice(1, -1);
    return isIpv6(host) ? { host, port } : undefined;
  }
  const valid = ENDS_IN_NUMBER.test(name) ? IPV4.test(name) : DNS_NAME.test(name);
  return valid && name.length <= HOST_CHARS_MAX ? { host: name, port } : undefined;
}

/** RFC 4291 §2.2. */
function isIpv6(host: string): boolean {
  const last = host.slice(host.lastIndexOf(":") + 1);
  // An IPv4 address at the end stands for two groups.
  const text = IPV4.test(last) ? `${host.slice(0, -last.length)}0:0` : host;
  const parts = text.split("::").map((part) => (part === "" ? [] : part.split(":")));
  const groups = parts.flat();
  // "::" stands for at least one group.
  const isWhole = parts.length === 1 ? groups.length === 8 : parts.length === 2 && groups.length < 8;
  return isWhole && groups.every((group) => IPV6_GROUP.test(group));
}
