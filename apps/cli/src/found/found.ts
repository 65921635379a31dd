/** Makes the folder of `sealane found`. It gets its name only when it is whole. */
import { generateKeyPairSync } from "node:crypto";
import { lstat, mkdir, mkdtemp, rm, rmdir } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { serviceIdOf } from "@sealane/console/wording";
import { pemDecode, spkiHash } from "@sealane/crypto";
import { nativeSuite } from "@sealane/crypto/native";
import { nodeDisk, unlessMissing, writeAtomically } from "@sealane/ledger/files";
import { syncNewName } from "@sealane/ledger/files/internal";
import { NODE_FILES } from "@sealane/ledger/names/internal";
import { foundNodes, type MemberOptions, type NewService } from "@sealane/node";
import { FIRST_USER, unknownRoleText } from "@sealane/node/internal";
import { errorCode, formatAddress } from "@sealane/wire";
import type { GovernanceAction } from "@sealane/wire/api";
import { AUDIT_APP, LOG_APP, moduleOf, readApp } from "../app.js";
import { CliError, usageError } from "../cli-error.js";
import { newServiceOf } from "../commands/node-checks.js";
import { apiKeyIn } from "../governance/users.js";
import { type Io, signalExitCode } from "../io.js";
import { pathOf } from "../paths.js";
import { nextSteps } from "./next-steps.js";
import {
  type FoundFlags,
  isThisMachine,
  MEMBERS_DEFAULT,
  type PlannedNode,
  placesOf,
  SETTINGS_FILE,
  USER_KEY_FILE,
} from "./plan.js";
import { completed } from "./questions.js";

/** The work takes a few seconds. */
const FOUNDING_MS_MAX = 120_000;
const ONLY_OWNER = { file: 0o600, directory: 0o700 };

export async function found(io: Io, given: string, typed: FoundFlags): Promise<void> {
  const folder = pathOf(given, "the folder");
  const target = resolve(folder);
  if (await lstat(target).catch(unlessMissing)) throw taken(folder);
  if (!(await lstat(dirname(target)).catch(unlessMissing)))
    throw new CliError(`the directory "${dirname(folder)}" does not exist. Make it first`);
  if (typed.role !== undefined && typed.user === undefined) throw usageError("--role needs --user");
  const app = typed.app === undefined ? undefined : await readApp(typed.app, typed.public);
  const appName = app?.name;
  const isLog = moduleOf(typed.app) === undefined && typed.public !== true;
  if (typed.user !== undefined && !isLog && (app?.authenticate.length ?? 0) === 0)
    throw usageError(
      `--user would protect nothing, because ${app ? "this application" : "a public service"} asks for no key`,
    );
  const unknownRole = isLog ? unknownRoleText(typed.role ?? []) : undefined;
  if (unknownRole !== undefined) throw usageError(`${unknownRole} Other roles need --app`);

  const answered = await completed(io, typed);
  const places = placesOf(answered);
  const service = await newServiceOf(answered);
  const others = service.members?.length ?? 0;
  const names = answered.members ?? (others > 0 ? [] : MEMBERS_DEFAULT);
  const majority = Math.floor((names.length + others) / 2) + 1;
  const isTrusted = names.length >= majority;
  if (!isTrusted && answered.user !== undefined)
    throw usageError(
      "--user needs the keys of more than half of the members. Leave it out, and vote with `sealane user add`",
    );
  const flags = isLog && isTrusted ? { user: FIRST_USER, ...answered } : answered;

  const stopping = new AbortController();
  const ignoreSignals = io.onStopSignal((signal) =>
    stopping.abort(new CliError("stopped. Nothing was made", { exitCode: signalExitCode(signal) })),
  );
  const late = new CliError("the nodes did not agree within two minutes. Nothing was made. Run the command again");
  const timer = setTimeout(() => stopping.abort(late), FOUNDING_MS_MAX);
  let part: string | undefined;
  try {
    if (io.stderrIsTerminal) io.warnLine("Making the keys and the nodes. This takes a few seconds.");
    part = await mkdtemp(`${target}.part-`);
    const made = await fill(
      part,
      { flags, places, service, appName, names, votes: isTrusted ? majority : 0 },
      stopping.signal,
    );
    const steps = nextSteps({ folder, flags, places, names, others, majority, ...made });
    await writeAtomically(join(part, "README.txt"), `${steps}\n`);
    stopping.signal.throwIfAborted();
    await publish(part, target, folder);
    await io.printLine(steps);
  } finally {
    if (part !== undefined) await rm(part, { recursive: true, force: true });
    clearTimeout(timer);
    ignoreSignals();
  }
}

interface Plan {
  readonly flags: FoundFlags;
  readonly places: ReturnType<typeof placesOf>;
  /** It has the members who keep their own keys. */
  readonly service: NewService;
  readonly appName: string | undefined;
  readonly names: readonly string[];
  /** How many of the members with a name vote. */
  readonly votes: number;
}

/** @returns the ids of the nodes, and the fingerprint of the service. */
async function fill(dir: string, { flags, places, service, appName, names, votes }: Plan, signal: AbortSignal) {
  const made = [];
  for (const name of names) {
    signal.throwIfAborted();
    made.push(await makeMember(join(dir, "members", name)));
  }
  const actions: GovernanceAction[] = [];
  // Without a majority, the members vote on their names later.
  for (const [index, { member }] of votes === 0 ? [] : made.entries()) {
    const memberId = spkiHash(nativeSuite, pemDecode("PUBLIC KEY", member.certificate));
    actions.push({ type: "name-member", memberId, name: names[index] ?? "" });
  }
  if (flags.user !== undefined) {
    const credentials = [await apiKeyIn(join(dir, USER_KEY_FILE))];
    actions.push({ type: "set-user", userId: flags.user, user: { roles: flags.role ?? [], credentials } });
  }
  const planned = ({ name, node, api }: PlannedNode) => ({ dataDir: join(dir, name), node, api });
  const { serviceCertificate, nodeIds } = await foundNodes({
    nodes: [planned(places[0]), planned(places[1]), planned(places[2])],
    service: { ...service, members: [...made.map(({ member }) => member), ...(service.members ?? [])] },
    voters: made.slice(0, votes).map(({ privateKey }) => privateKey),
    actions,
    appName,
    public: flags.public === true,
    signal,
  });
  for (const place of places) await writeAtomically(join(dir, place.name, SETTINGS_FILE), settingsOf(place, flags.app));
  await writeAtomically(join(dir, NODE_FILES.service), serviceCertificate);
  return { nodeIds, fingerprint: serviceIdOf(serviceCertificate) };
}

async function makeMember(dir: string): Promise<{ readonly member: MemberOptions; readonly privateKey: string }> {
  const publicKeyEncoding = { type: "spki", format: "pem" } as const;
  const privateKeyEncoding = { type: "pkcs8", format: "pem" } as const;
  const signing = generateKeyPairSync("ec", { namedCurve: "P-384", publicKeyEncoding, privateKeyEncoding });
  const encryption = generateKeyPairSync("rsa", { modulusLength: 2_048, publicKeyEncoding, privateKeyEncoding });
  await nodeDisk.makeDirectory(dir, ONLY_OWNER.directory);
  for (const [name, { privateKey, publicKey }] of Object.entries({ signing, encryption })) {
    await writeAtomically(join(dir, `${name}.pem`), privateKey, { mode: ONLY_OWNER.file });
    await writeAtomically(join(dir, `${name}.pub.pem`), publicKey);
  }
  return {
    member: { certificate: signing.publicKey, encryptionKey: encryption.publicKey },
    privateKey: signing.privateKey,
  };
}

function settingsOf({ node, api }: PlannedNode, app: string | undefined): string {
  const line = (name: string, value: string): string => `${name}: ${JSON.stringify(value)}\n`;
  return [
    "# `sealane config example` prints all settings.\n",
    "# If the machine does not have this address itself, as behind NAT, write 0.0.0.0 for the host\n",
    "# of node and api, and keep these addresses as published-node and published-api.\n",
    line("node", formatAddress(node)),
    line("api", formatAddress(api)),
    app === undefined
      ? ""
      : line("app", isThisMachine(api.host) && app !== AUDIT_APP && app !== LOG_APP ? resolve(app) : app),
  ].join("");
}

/** A rename would replace an empty directory that somebody has made meanwhile. `mkdir` fails. */
async function publish(part: string, target: string, folder: string): Promise<void> {
  await mkdir(target).catch((cause: unknown) => {
    throw errorCode(cause) === "EEXIST" ? taken(folder) : cause;
  });
  await rmdir(target); // Windows renames nothing onto a directory.
  await nodeDisk.rename(part, target);
  await nodeDisk.syncDirectory(dirname(target));
  await syncNewName(join(target, NODE_FILES.service)); // Windows can sync only a file.
}

function taken(folder: string): CliError {
  return new CliError(`"${folder}" already exists. Name a new folder`);
}
