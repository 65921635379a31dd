/** The members of a service of real processes, with their keys in files. */
import { createHash, createPublicKey, generateKeyPairSync, type KeyObject } from "node:crypto";
import { readFile, writeFile } from "node:fs/promises";

/** The paths of a member's private keys. */
export interface Member {
  readonly signing: string;
  readonly encryption: string;
}

/** Makes a new member's keys. The path of each public half has `.pub` added. */
export async function newMember(path: string): Promise<Member> {
  const save = async (file: string, keys: { publicKey: KeyObject; privateKey: KeyObject }): Promise<string> => {
    await writeFile(file, keys.privateKey.export({ type: "pkcs8", format: "pem" }), { mode: 0o600 });
    await writeFile(`${file}.pub`, keys.publicKey.export({ type: "spki", format: "pem" }));
    return file;
  };
  return {
    signing: await save(`${path}.pem`, generateKeyPairSync("ec", { namedCurve: "P-384" })),
    encryption: await save(`${path}.enc.pem`, generateKeyPairSync("rsa", { modulusLength: 2_048 })),
  };
}

export async function idOf({ signing }: Member): Promise<string> {
  const spki = createPublicKey(await readFile(signing)).export({ type: "spki", format: "der" });
  return createHash("sha256").update(spki).digest("hex");
}

/** Just more than half of the members, with the newest one. */
export function majorityOf(members: readonly Member[]): readonly Member[] {
  return members.slice(Math.floor((members.length - 1) / 2));
}
