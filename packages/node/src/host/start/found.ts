/** Starts the first node of a new service. */
import { newEncryptionPair } from "../shared/encryption-keys.js";
import { foundService } from "../shared/keyring.js";
import { type Beginning, beginEmpty, type Site } from "./beginning.js";
import { firstMember, type NewPair, readMembers } from "./members.js";
import type { NewService } from "./options.js";

/** @param newPair - Makes the encryption key of a first member. With null, none is made. */
export async function found(
  site: Site,
  service: NewService,
  newPair: NewPair | null = newEncryptionPair,
): Promise<Beginning> {
  const { settings, keys, dataDir, record } = site;
  const given = readMembers(service.members ?? [], dataDir.environment);
  const { path, keyFiles } = dataDir;
  const first =
    given.length > 0 || keyFiles === undefined || newPair === null
      ? undefined
      : await firstMember(keyFiles, path, newPair);
  const members = first === undefined ? given : [first.member];
  const keyring = foundService(settings.suite, keys, record.apiHost);
  await dataDir.makeWay();
  await first?.write();
  await record.noteTrusted(keyring);
  // With the private file the directory holds a node. So that file is written last.
  await keyFiles?.writeKeys(keys, keyring);
  const { recoveryThreshold: threshold } = service;
  return beginEmpty(site, keyring, { type: "new", members, ...(threshold !== undefined && { threshold }) });
}
