/** Reads the policy that names the witnesses which a log asks. */
import { parsePolicy } from "@sealane/ledger/witness";
import { CliError } from "../cli-error.js";
import { readText } from "../inputs.js";

/** @throws {CliError} if a witness has no address. Also the errors of `parsePolicy`. */
export async function readPolicyText(path: string): Promise<string> {
  const text = await readText(path, "the policy");
  const bad = parsePolicy(text).witnesses.find(({ url }) => url === undefined || !URL.canParse(url));
  if (bad !== undefined)
    throw new CliError(`the policy has no valid address for the witness ${bad.name}. Add it after the key`);
  return text;
}
