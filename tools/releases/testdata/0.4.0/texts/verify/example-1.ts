import { verify } from "@sealane/verify";

/** Returns what a proof shows about a key, or throws. */
export async function provenChange(file: Uint8Array, serviceCertificate: string) {
  const verdict = await verify(file, { serviceCertificate, kinds: ["proof"] });
  if (verdict.error) throw new Error(`${verdict.title}: ${verdict.reason}`);
  if (verdict.result === "limited") throw new Error("the proof leaves something open");
  return verdict.facts.change; // txId, time, caller, map, key and value
}

(await verify("my shopping list", { serviceCertificate: "" })).result; // => "refused"
