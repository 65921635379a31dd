/**
 * Release 0.3.0 ignores remedies, and knows one model of each product. It uses the same formats as
 * this release, so those cannot keep it out. Instead, such a rule and such a node never meet in a
 * service: whichever comes second is refused.
 *
 * That is enough, because an attested node cannot go back to an earlier release. It loses its key
 * when it stops, and must join again.
 */
import type { Policy } from "@sealane/attestation/policy";
import type { UpgradeState } from "@sealane/wire/api";
import { conflict } from "../../../base/errors.js";

const FIRST_RELEASE = "0.4.0";
/** The models of Milan, Genoa and Turin that 0.3.0 knows, with any stepping. */
const FIRST_MODELS = /^(00a00f1|00a10f1|00b00f2).$/;

/** Whether release 0.3.0 would ignore one of these rules, or could not read it. */
export function hasLaterRules({ remedies = [], minimumTcbs = {} }: Partial<Policy>): boolean {
  return remedies.length > 0 || Object.keys(minimumTcbs).some((cpuid) => !FIRST_MODELS.test(cpuid));
}

/**
 * @param nodes - What the nodes that take part have told the primary.
 * @throws RequestError `conflict`.
 */
export function assertAllKnowLaterRules(nodes: UpgradeState["nodes"]): void {
  const node = nodes.find(({ release }) => isEarlier(release?.release));
  if (node === undefined) return;
  const why =
    node.release === null
      ? "has not said lately which release it runs. Wait for it or remove it"
      : `runs ${node.release.release}. Upgrade it`;
  throw conflict(
    `Only Sealane ${FIRST_RELEASE} and later follow this rule, and the node ${node.id} ${why}, and cast this ballot again.`,
  );
}

/**
 * @param release - What the joiner says. Release 0.3.0 says nothing.
 * @throws RequestError `conflict`.
 */
export function assertJoinerKnows(policy: Policy, release: string | undefined): void {
  if (!hasLaterRules(policy) || !isEarlier(release)) return;
  throw conflict(
    "This service has rules about processors that the release of Sealane on the joining node does not know. " +
      `Install Sealane ${FIRST_RELEASE} or later there, and start the node again.`,
  );
}

function isEarlier(release: string | undefined): boolean {
  return release === undefined || /^0\.[0-3]\./.test(release);
}
