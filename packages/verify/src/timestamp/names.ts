/** Compares the names of a certificate with an issuer's constraints (RFC 5280 §4.2.1.10). */
import { hex } from "@sealane/wire";
import { type Item, TAG } from "./asn1.js";
import type { Certificate } from "./certificate.js";

/** These are the numbers of the forms of a GeneralName. */
const [OTHER, EMAIL, DNS, DIRECTORY, URI, IP] = [0, 1, 2, 4, 6, 7];
const COMMON_NAME = "2.5.4.3";
const EMAIL_ADDRESS = "1.2.840.113549.1.9.1";
const UTF8_MAILBOX = "1.3.6.1.5.5.7.8.9";
/** Each name meets each constraint, so a stranger's certificates could take a long time. */
const COMPARISONS_MAX = 4_096;

interface Name {
  /** The number of its form, or the OID of an `otherName`. */
  readonly form: number | string;
  /** It is undefined if we cannot compare the name. */
  readonly value: string | undefined;
}

export function isSelfIssued({ issuer, subject }: Certificate): boolean {
  return directoryText(issuer) === directoryText(subject);
}

/** A name that cannot be compared with a constraint of its form is not allowed. */
export function allowsNames({ nameConstraints }: Certificate, certificate: Certificate, isSigner: boolean): boolean {
  if (nameConstraints === undefined) return true;
  const permitted = nameConstraints.find(TAG.field0)?.items.map(baseOf) ?? [];
  const excluded = nameConstraints.find(TAG.field1)?.items.map(baseOf) ?? [];
  const names = namesOf(certificate, isSigner);
  if (names.length * (permitted.length + excluded.length) > COMPARISONS_MAX) return false;
  return names.every((name) => {
    const compare = (bases: Name[]) => bases.filter(({ form }) => form === name.form).map((base) => isIn(name, base));
    const permits = compare(permitted);
    if (permits.includes(undefined) || compare(excluded).some((isExcluded) => isExcluded !== false)) return false;
    return permits.length === 0 || permits.includes(true);
  });
}

/** The RFC forbids the fields `minimum` and `maximum`. */
function baseOf(subtree: Item): Name {
  const { form, value } = generalName(subtree.at(0));
  return { form, value: subtree.items.length === 1 ? value : undefined };
}

function namesOf({ subject, alternativeNames }: Certificate, isSigner: boolean): Name[] {
  const names = alternativeNames.map(generalName);
  // OpenSSL takes the signer's common name for a host, if it looks like one and no other is named.
  const mayBeHost = isSigner && !names.some(({ form }) => form === DNS);
  if (subject.items.length > 0) names.push({ form: DIRECTORY, value: directoryText(subject) });
  for (const attribute of subject.items.flatMap(({ items }) => items)) {
    const [{ oid }, { text: value }] = [attribute.at(0), attribute.at(1)];
    if (oid === EMAIL_ADDRESS) names.push({ form: EMAIL, value });
    if (oid === COMMON_NAME && mayBeHost && /^[\w-]+(\.[\w-]+)+$|\0/.test(value ?? ""))
      names.push({ form: DNS, value });
  }
  return names;
}

function generalName(item: Item): Name {
  const form = (item.tag ?? 0) & 0x1f;
  if (form === DIRECTORY) return { form, value: directoryText(item.at(0)) };
  if (form === OTHER) return { form: item.at(0).oid === UTF8_MAILBOX ? EMAIL : item.at(0).oid, value: undefined };
  if (item.isConstructed) return { form, value: undefined };
  return { form, value: form === IP ? hex(item.content) : new TextDecoder("latin1").decode(item.content) };
}

/** Writes a line for each part. Case, spaces and string types do not count (RFC 5280 §7.1). */
function directoryText(name: Item): string {
  const attributeText = (attribute: Item): string => {
    const { text, bytes } = attribute.at(1);
    const words = text?.split(/[ \t-\r]/).filter((word) => word !== "");
    return JSON.stringify([attribute.at(0).oid, words?.map(lowerCase) ?? hex(bytes)]);
  };
  return name.items.map(({ items }) => (items.length === 0 ? "" : `${items.map(attributeText).sort()}\n`)).join("");
}

/** @returns undefined if the two cannot be compared. */
function isIn({ form, value: name }: Name, { value: base }: Name): boolean | undefined {
  if (name === undefined || base === undefined || name.includes("\0")) return undefined;
  switch (form) {
    case DIRECTORY:
      return name.startsWith(base);
    case DNS:
      return base === "" || isHostIn(name, base) || isHostIn(name, `.${base}`);
    case EMAIL: {
      const [at, baseAt] = [name.lastIndexOf("@"), base.lastIndexOf("@")];
      if (at < 0) return undefined;
      if (baseAt > 0 && name.slice(0, at) !== base.slice(0, baseAt)) return false;
      return isHostIn(name.slice(at + 1), base.slice(baseAt + 1));
    }
    case URI: {
      const [, host] = /^[^:]+:\/\/([\w.-]+)(?::\d+)?(?:\/|$)/.exec(name) ?? [];
      return host === undefined ? undefined : isHostIn(host, base);
    }
    case IP: {
      // Both are in hex. The constraint is an address of version 4 or 6, and then its mask.
      if (![8, 32].includes(name.length) || ![16, 64].includes(base.length)) return undefined;
      if (base.length !== 2 * name.length) return false;
      const differing = BigInt(`0x${name}`) ^ BigInt(`0x${base.slice(0, name.length)}`);
      return (differing & BigInt(`0x${base.slice(name.length)}`)) === 0n;
    }
    default:
      return undefined;
  }
}

/** A base that begins with a dot stands for all hosts below it. */
function isHostIn(host: string, base: string): boolean {
  return base.startsWith(".") ? lowerCase(host).endsWith(lowerCase(base)) : lowerCase(host) === lowerCase(base);
}

/** Only ASCII changes, or else the sign for kelvin would pass as a "k". */
function lowerCase(text: string): string {
  return text.replace(/[A-Z]/g, (letter) => letter.toLowerCase());
}
