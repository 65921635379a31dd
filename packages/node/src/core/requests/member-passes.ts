/** Checks the passes with which members look into a service. `@sealane/wire/api` has the format. */

import { fromHex } from "@sealane/wire";
import { memberPassBytes } from "@sealane/wire/api";
import { BoundedMap } from "../../base/bounded-map.js";
import { overloaded, RequestError } from "../../base/errors.js";
import { readMember } from "../state/identity.js";
import { memberCertificates } from "../state/tables.js";
import type { NodeParts } from "./node-parts.js";

/** The longest life of a pass. A ballot stays open as long. */
const PASS_MS_MAX = 7 * 86_400_000;
/** The member's clock may be ahead by this many ms. */
const CLOCK_SKEW_MS = 3_600_000;
/** Anyone can name a member. So a node checks at most this many signatures of passes a second. */
const CHECKS_MAX = 20;
/** A node remembers this many passes that it has checked. */
const KNOWN_MAX = 1_024;
const PASS = /^([0-9a-f]{64})\.([0-9]{1,15})\.([0-9a-f]{128}|[0-9a-f]{192})$/;

/** @returns a check that throws RequestError `unauthenticated` or `overloaded`. */
export function passCheck({ config: { suite }, log, machine }: NodeParts): (pass: string, nowMs: number) => void {
  /** The service id for which each pass has a right signature. The oldest comes first. */
  const known = new BoundedMap<string, string>(KNOWN_MAX);
  let spent = { second: 0, checks: 0 };

  return (pass, nowMs) => {
    const now = machine.timeOfDay(nowMs);
    const serviceId = log.service.id;
    const [, memberId = "", end, signature = ""] = PASS.exec(pass) ?? [];
    if (end === undefined) throw refused('This is not a member\'s pass. Make one with "sealane member pass".');
    const certificate = log.store.read("latest").map(memberCertificates).get(memberId);
    if (certificate === undefined)
      throw refused(`The key ${memberId} belongs to no member of this service. Use a member's key.`);
    const endMs = Number(end);
    if (now >= endMs)
      throw refused("This member's pass has ended. Make a new one, and check the clock of your machine.");
    if (endMs > now + PASS_MS_MAX + CLOCK_SKEW_MS) {
      throw refused(
        "This member's pass lasts longer than 7 days. Make a shorter one, and check the clock of your machine.",
      );
    }
    if (known.get(pass) === serviceId) return;
    const second = Math.floor(now / 1_000);
    if (second !== spent.second) spent = { second, checks: 0 };
    if (++spent.checks > CHECKS_MAX) throw overloaded("This node has checked too many passes in this second.");
    const { publicKey } = readMember(suite, certificate);
    if (!suite.verify(publicKey, memberPassBytes(serviceId, endMs), fromHex(signature))) {
      throw refused(
        "This member's pass is not signed for the current key of this service. Get the current service.pem from a node, and make a new pass.",
      );
    }
    known.set(pass, serviceId);
  };
}

function refused(why: string): RequestError {
  return new RequestError("unauthenticated", why);
}
