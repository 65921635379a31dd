/** Turns a setting into what `connect({ urls, serviceCertificate })` takes. */
import type { CallOptions } from "../call-options.js";
import { connectOptionsOf, settingIn } from "./options.js";
import { SettingClient } from "./setting-client.js";

export interface ResolvedSetting {
  readonly urls: readonly string[];
  /** PEM. It fits the setting's fingerprint, or the key with that fingerprint has signed it. */
  readonly serviceCertificate: string;
  readonly key: string | undefined;
}

/**
 * Gets the service certificate from the first node that answers. It does not send the key.
 * @throws {ClientError} `malformed` for an invalid setting, `untrusted`, `unreachable`, `timeout`.
 */
export async function resolveSetting(text: string, options: CallOptions = {}): Promise<ResolvedSetting> {
  const { key, ...setting } = settingIn(text);
  const plain = connectOptionsOf(setting, { follow: false });
  const client = new SettingClient(setting, plain);
  try {
    return { urls: plain.urls, serviceCertificate: await client.learnCertificate(options), key };
  } finally {
    await client.close();
  }
}
