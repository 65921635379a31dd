/** Says which of AMD's remedies a service demands, and which nodes lack them. */
import { quoteOfAnswer, unverifiedClaims } from "@sealane/attestation";
import { missingRemedies, processorOfRemedy, remediesOf, type SnpClaims } from "@sealane/attestation/policy";
import { type Client, ClientError } from "@sealane/client";
import { fieldsOf } from "@sealane/wire";
import { type AttestationState, parseRemedyState } from "@sealane/wire/api";

export interface Remedies {
  readonly demanded: readonly string[];
  /** What the reports of the trusted nodes say. The service has verified them. */
  readonly claims: ReadonlyMap<string, SnpClaims>;
}

type Firmware = AttestationState["firmware"];

export async function remediesIn(client: Client, { format, nodes }: AttestationState): Promise<Remedies> {
  const claims = new Map<string, SnpClaims>();
  if (format === "Insecure_Virtual") return { demanded: [], claims };
  const { quotes } = fieldsOf(await client.call("GET /node/quotes"));
  for (const answer of Array.isArray(quotes) ? quotes : []) {
    const node = nodes.find(({ id }) => id === fieldsOf(answer).node_id);
    if (node !== undefined) claims.set(node.id, unverifiedClaims(quoteOfAnswer(answer)));
  }
  try {
    return { demanded: parseRemedyState(await client.call("GET /governance/remedies")).demanded, claims };
  } catch (error) {
    // Release 0.3.0 lacks the route. Members cannot demand a remedy while it runs.
    if (error instanceof ClientError && error.code === "not-found") return { demanded: [], claims };
    throw error;
  }
}

/** Returns the remedies that each node has, by its id. */
export function remediesOfNodes({ claims }: Remedies, firmware: Firmware): Record<string, readonly string[]> {
  return Object.fromEntries([...claims].map(([id, own]) => [id, remediesOf(own, lowestTcb(own, firmware))]));
}

/** Returns the ids of the nodes that lack a demanded remedy. */
export function nodesWithout({ demanded, claims }: Remedies, firmware: Firmware): string[] {
  return [...claims].flatMap(([id, own]) =>
    missingRemedies(own, demanded, lowestTcb(own, firmware)).length > 0 ? id : [],
  );
}

/** Whether the service demands mitigations of other processors, but none of this one. */
export function isSpared(cpuid: string, { demanded }: Remedies): boolean {
  const processors = demanded.flatMap((remedy) => processorOfRemedy(remedy) ?? []);
  return processors.length > 0 && !processors.includes(cpuid);
}

function lowestTcb({ cpuid }: SnpClaims, firmware: Firmware): string | undefined {
  return firmware.find((each) => each.cpuid === cpuid)?.tcb;
}
