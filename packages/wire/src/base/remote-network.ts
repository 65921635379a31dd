/**
 * Tells strangers apart by their address. An IPv6 customer usually has all addresses of a /64
 * network. So a limit for each sender counts such a network as one sender.
 */
const IPV6_GROUPS = 8;
const NETWORK_GROUPS = 4;
const MAPPED_IPV4 = /^::ffff:(\d+\.\d+\.\d+\.\d+)$/i;

/**
 * @param address - The remote address of a socket, as Node writes it.
 * @returns an IPv4 address, or the network of an IPv6 address. Any other text is returned as it is.
 */
export function remoteNetwork(address: string): string {
  const mapped = MAPPED_IPV4.exec(address)?.[1];
  if (mapped !== undefined) return mapped;
  if (!address.includes(":")) return address;
  const [front = "", back] = address.toLowerCase().split("::");
  const groups = front === "" ? [] : front.split(":");
  if (back !== undefined) {
    const backCount = back === "" ? 0 : back.split(":").length;
    while (groups.length < IPV6_GROUPS - backCount) groups.push("0");
    groups.push(...back.split(":"));
  }
  return `${groups.slice(0, NETWORK_GROUPS).join(":")}::/64`;
}
