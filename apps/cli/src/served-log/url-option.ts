/** Lets `--url` take a setting, which names the nodes, the service, and perhaps an API key. */
import { utf8, WireError } from "@sealane/wire";
import { formatSetting, isSetting, parseSetting, type Setting } from "@sealane/wire/internal";
import type { Command } from "commander";
import { usageError } from "../cli-error.js";
import type { Input } from "../inputs.js";
import { nodeUrl } from "../values.js";

/** Returns the parser of `--url`. With a setting, the command needs no `--service-cert`. */
export function urlOrSetting(command: Command, { keepsKey }: { readonly keepsKey: boolean }): (text: string) => string {
  return (text) => {
    // The message of `nodeUrl` would quote a key before the "@".
    if (!isSetting(text) && !text.includes("@")) return nodeUrl(text);
    const { key, ...service } = settingIn(text);
    command.options.find(({ long }) => long === "--service-cert")?.makeOptionMandatory(false);
    return formatSetting(keepsKey ? { key, ...service } : service);
  };
}

/**
 * Runs before each command, and turns a setting into the options that it stands for. A typed
 * `--service-cert` or `--user-api-key` wins over it.
 */
export function applySetting(command: Command): void {
  const { url, dataDir, timeout } = command.opts<{ url?: string | string[]; dataDir?: string; timeout?: number }>();
  const text = Array.isArray(url) && dataDir === undefined ? url.find(isSetting) : undefined;
  if (text === undefined) return;
  if (url?.length !== 1) throw usageError("a setting names all nodes, so give no other --url with it");
  const { key, ...service } = parseSetting(text);
  const urls = service.addresses.map((address) => `https://${address}`);
  command.setOptionValueWithSource("url", urls, command.getOptionValueSource("url"));
  const isTyped = (name: string): boolean => command.getOptionValueSource(name) === "cli";
  if (!isTyped("serviceCert")) command.setOptionValue("serviceCert", certificateOf(service, timeout));
  if (key !== undefined && !isTyped("userApiKey"))
    command.setOptionValue("userApiKey", { name: "the setting", read: async () => utf8(key) } satisfies Input);
}

/** A command asks a node only when it needs the certificate, and only once. */
function certificateOf(service: Setting, timeoutMs: number | undefined): Input {
  let found: Promise<Uint8Array> | undefined;
  const find = async (): Promise<Uint8Array> => {
    const { resolveSetting } = await import("@sealane/client/internal");
    return utf8((await resolveSetting(formatSetting(service), { timeoutMs })).serviceCertificate);
  };
  return { name: "the setting", read: () => (found ??= find()) };
}

/** @throws {CliError} that quotes nothing of the text. */
function settingIn(text: string): Setting {
  try {
    return parseSetting(text);
  } catch (cause) {
    throw cause instanceof WireError ? usageError(`--url: ${cause.message}`) : cause;
  }
}
