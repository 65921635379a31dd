/** Casts a member's vote as the flags say, or shows what the vote would change. */
import type { Client } from "@sealane/client";
import {
  ballotId,
  changeText,
  effectLines,
  isCurrentService,
  missingVotes,
  moreMembers,
  NEW_SERVICE_KEY,
} from "@sealane/console/wording";
import { actionName, type Ballot, type GovernanceAction, type PastState } from "@sealane/wire/api";
import { attestationEffects } from "../attestation/rules.js";
import { CliError } from "../cli-error.js";
import type { Service } from "../connection.js";
import type { CertificateFile } from "../inputs.js";
import type { Io } from "../io.js";
import { untilFound } from "../joining-nodes.js";
import { askPast, pastWarning } from "../past.js";
import { majorityWarning } from "./majority-warning.js";
import { printDigest } from "./print-digest.js";
import { digestOf, type Signer, withSigner } from "./signer.js";
import { signerIn, type Vote, type VoteOptions } from "./vote-options.js";

export async function vote(
  io: Io,
  options: VoteOptions,
  client: Client,
  service: Service,
  { action: actionNow, outcome }: Vote,
): Promise<void> {
  if (options.preview === true || options.digest === true) {
    await requireCurrentCertificate(client, service);
    const action = await actionNow(client, service);
    if (options.digest === true) await printBallotDigest(io, options, service, action);
    else await printPreview(io, service, client, action);
    return;
  }
  let before: PastState | undefined;
  const [answer, action] = await withSigner(signerIn(options), service.certificate, async (signer) => {
    await requireCurrentCertificate(client, service);
    const sign = once(signer, options.withdraw);
    return untilFound(async () => {
      const action = await actionNow(client, service);
      // Afterwards the service no longer says what the node held.
      if (action.type === "remove-node") before ??= await askPast(client, service);
      return [await client.ballot(await sign(action)), action] as const;
    });
  });
  const { txId, status } = answer;
  const warning = status === "withdrawn" ? undefined : await pastWarning(client, service, action, before);
  if (warning !== undefined) io.warnLine(`sealane: ${warning}.`);
  if (options.json === true) await io.printLine(JSON.stringify(answer));
  else if (status === "accepted") await io.printLine(`accepted in ${txId}: ${outcome(action)}`);
  else if (status === "withdrawn") await io.printLine(`withdrawn in ${txId}: this member's vote no longer counts`);
  else await io.printLine(`counted in ${txId}: ${await nextStep(client, action)}`);
}

/** Members sign for a service by its key, and the pinned certificate may have an old one. */
async function requireCurrentCertificate(client: Client, { pem }: CertificateFile): Promise<void> {
  if (!isCurrentService(pem, await client.network())) throw new CliError(NEW_SERVICE_KEY);
}

/** A person may have to confirm each signature, so the same action is signed only once. */
function once(sign: Signer, withdraw: boolean | undefined): (action: GovernanceAction) => Promise<Ballot> {
  let signed: { readonly name: string; readonly ballot: Ballot } | undefined;
  return async (action) => {
    const name = actionName(action);
    if (signed?.name !== name) signed = { name, ballot: await sign(action, withdraw) };
    return signed.ballot;
  };
}

async function nextStep(client: Client, action: GovernanceAction): Promise<string> {
  const state = await client.governance();
  const open = state.open.find((other) => actionName(other.action) === actionName(action));
  const missing = open === undefined ? 1 : missingVotes(open, state, Date.now());
  const guest = action.type === "add-member" ? ", and the new member can be one of them" : "";
  return `${moreMembers(missing)} must sign within 7 days${guest}. They run: sealane ballot sign ${ballotId(action)}`;
}

async function printPreview(io: Io, service: Service, client: Client, action: GovernanceAction): Promise<void> {
  const state = await client.governance();
  const effects = [...effectLines(action, state), ...(await attestationEffects(client, service, action))];
  await io.printLine(`this vote is to ${changeText(action, state)}`);
  for (const line of effects) await io.printLine(`  ${line}`);
  for (const warning of [await majorityWarning(client, service, action), await pastWarning(client, service, action)])
    if (warning !== undefined) await io.printLine(`  warning:   ${warning}`);
}

async function printBallotDigest(
  io: Io,
  options: VoteOptions,
  service: CertificateFile,
  action: GovernanceAction,
): Promise<void> {
  const signedAtMs = options.signedAt ?? Date.now();
  const ballot = { action, signedAtMs, ...(options.withdraw === true && { withdrawn: true as const }) };
  await printDigest(io, await digestOf(options, service.certificate, ballot), options.member, signedAtMs);
}
