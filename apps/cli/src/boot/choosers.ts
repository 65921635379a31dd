/**
 * Says who may choose each setting of a node under SEV-SNP, and refuses the others. A variable
 * `SEALANE_…` and a line in the file of `--config` count as the flag that they stand for.
 */
import { usageError } from "../cli-error.js";

/**
 * - `host`: it is a field of `host.json`. A wrong value can stop the node, but reveals nothing.
 * - `image`: the measurement must cover it.
 * - `image-file`: it names code or settings, so the measurement must cover that file too.
 * - `nobody`: it would reveal secrets.
 */
type Chooser = "host" | "image" | "image-file" | "nobody";

/** A test fails if a command that runs a node has a flag that is not here. */
export const CHOOSERS = {
  node: "host",
  api: "host",
  "published-node": "host",
  "published-api": "host",
  // The verifier accepts only what AMD's roots have signed.
  endorsements: "host",
  // Members check the founding before they write any data.
  "member-cert": "host",
  "member-encryption-key": "host",
  "recovery-threshold": "host",
  // A new node has no secrets. It gets those of a service only from that service or its members.
  url: "host",
  "service-cert": "host",
  "from-beginning": "host",
  "majority-is-lost": "host",
  to: "host",
  app: "image-file",
  config: "image-file",
  attestation: "image",
  "data-dir": "image",
  curve: "image",
  "election-timeout": "image",
  heartbeat: "image",
  "read-lease": "image",
  "snapshot-every": "image",
  "cache-mb": "image",
  "scrub-every": "image",
  "upgrade-after": "image",
  "replace-after": "image",
  public: "image",
  // The host may write the files that these three name. The node follows no link to them.
  archive: "image",
  "web-cert": "image",
  "web-key": "image",
  web: "image",
  "web-origin": "image",
  "web-idle": "image",
  "web-tls-min": "image",
  monitor: "image",
  "log-level": "image",
  "log-json": "image",
  json: "image",
  "dry-run": "image",
  preview: "image",
  "starts-at": "image",
  embedded: "image",
  // The key of a log would be in a file.
  "timestamp-url": "nobody",
  witnesses: "nobody",
  "log-origin": "nobody",
  "backup-to": "nobody",
  key: "nobody",
  secrets: "nobody",
} as const satisfies Readonly<Record<string, Chooser>>;

export type HostSetting = {
  [Name in keyof typeof CHOOSERS]: (typeof CHOOSERS)[Name] extends "host" ? Name : never;
}[keyof typeof CHOOSERS];

/**
 * Call this before any file that the settings name is read. It does nothing without SEV-SNP.
 * @param settingOf - Returns the value of a flag, such as `data-dir`.
 * @throws {CliError}
 */
export async function checkChoosers(settingOf: (name: string) => unknown): Promise<void> {
  if (settingOf("attestation") !== "snp") return;
  const { isHostPath } = await import("@sealane/node");
  const dataDir = settingOf("data-dir");
  for (const [name, chooser] of Object.entries(CHOOSERS)) {
    const value = settingOf(name);
    if (chooser === "nobody" && value !== undefined) {
      throw usageError(
        `--${name} cannot be used with --attestation snp, because the host could read or choose that file. Leave it out`,
      );
    }
    if (chooser !== "image-file" || typeof value !== "string" || typeof dataDir !== "string") continue;
    if (await isHostPath(value, dataDir)) {
      throw usageError(
        `--${name} ${value} leads into the data directory, which the host writes. Put the file into the image`,
      );
    }
  }
}

/** Turns the flags of a command, such as `dataDir`, into the argument of `checkChoosers`. */
export function settingsIn(flags: object): (name: string) => unknown {
  return (name) => Reflect.get(flags, attributeOf(name));
}

export function attributeOf(name: string): string {
  return name.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase());
}
