/** OpenSSL makes chains of certificates with their time stamps, and gives its own verdict. */
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { timestampAuthority } from "@sealane/verify/timestamps";
import { expect } from "vitest";

/** A field that is not named here is an extension. An empty text leaves that extension out. */
export type Link = Readonly<Record<string, string>> & {
  readonly key?: string;
  readonly subject?: string;
  /** These flags of `openssl ca` say how its issuer signs it. */
  readonly flags?: string;
};
/** The root comes first. The chain has `lower` only if that is given. */
export type Chain = Partial<Record<"root" | "middle" | "lower" | "signer", Link>>;

export const TEXT = Buffer.from("text");
const ISSUER = { basicConstraints: "critical,CA:true", keyUsage: "keyCertSign" };
const SIGNER = { extendedKeyUsage: "critical,timeStamping" };
const CONFIG = `[ca]\ndefault_ca=own\n[own]\ndatabase=index\nnew_certs_dir=.\nrand_serial=yes\npolicy=any
unique_subject=no\ndefault_md=default\ndefault_days=2\n[any]\nO=optional\nCN=optional\nemailAddress=optional
[acme]\nO=ACME  ltd\n[other]\nO=Other\n[extensions]\n`;

export const rsa = (bits: number) => `RSA -pkeyopt rsa_keygen_bits:${bits}`;
export const ec = (curve: string) => `EC -pkeyopt ec_paramgen_curve:${curve}`;

export function der(tag: number, ...parts: Uint8Array[]): Buffer {
  const { length } = Buffer.concat(parts);
  return Buffer.concat([Uint8Array.of(tag, ...(length < 128 ? [length] : [0x82, length >> 8, length])), ...parts]);
}

export class Workshop {
  readonly #dir: string;
  /** The file of each thing that was made, by its recipe. */
  readonly #made = new Map<string, string>();

  constructor(dir: string) {
    this.#dir = dir;
    mkdirSync(dir, { recursive: true });
    this.#write("index", "");
    this.#write("text", TEXT);
  }

  /** Each position keeps its key, so several chains can share an issuer. @returns their files. */
  issue(chain: Chain): { certificate: string; key: string }[] {
    const issued = [];
    for (const name of ["root", "middle", ...(chain.lower ? ["lower"] : []), "signer"]) {
      const { key: type = ec("P-256"), subject = `/O=Acme Ltd/CN=${name}`, flags = "", ...own } = chain[name] ?? {};
      const extensions = Object.entries({ ...(name === "signer" ? SIGNER : ISSUER), ...own });
      const config = CONFIG + extensions.map(([name, value]) => value && `${name}=${value}\n`).join("");
      this.#write("config", config);
      const key = this.#make(name, `genpkey -algorithm ${type}`);
      const request = this.#make("", `req -new -key ${key} -utf8 -subj`, subject);
      const above = issued.at(-1);
      const by = above ? `-cert ${above.certificate} -keyfile ${above.key}` : `-selfsign -keyfile ${key}`;
      const command = `ca -batch -notext -config config -extensions extensions -startdate 20200101000000Z -in ${request}`;
      issued.push({ key, certificate: this.#make(config, `${command} ${by} ${flags}`) });
    }
    return issued;
  }

  /**
   * Signs with `openssl cms`, because `openssl ts` refuses to use a bad certificate.
   * @returns for each side "accepted", or its reason.
   */
  judge(chain: Chain, { trusted = 0, flags = "", others = [] as string[] } = {}) {
    const issued = this.issue(chain);
    const { certificate, key } = issued.at(-1);
    const carried = new Set([...others, ...issued.slice(0, -1).map((each) => each.certificate)]);
    this.#write("carried", Buffer.concat([...carried].map((name) => this.#read(name))));
    const digest = this.#read(this.#make("", "dgst -sha256 -binary"));
    const imprint = der(0x30, Buffer.from("300b0609608648016503040201", "hex"), der(4, digest));
    const time = der(0x18, Buffer.from(new Date().toISOString().replace(/[-:T]|\.\d+/g, "")));
    const one = der(2, Uint8Array.of(1));
    this.#write("info", der(0x30, one, der(6, Uint8Array.of(42, 3)), imprint, one, time));
    const signing = "cms -sign -cades -binary -nodetach -md sha256 -econtent_type id-smime-ct-TSTInfo -outform DER";
    const signed = this.#run(`${signing} -in info -signer ${certificate} -inkey ${key} -certfile carried ${flags}`);
    expect(signed.status, `${signed.stderr}`).toBe(0);
    const answer = der(0x30, der(0x30, der(2, Uint8Array.of(0))), signed.stdout);
    this.#write("answer", answer);
    const anchor = issued[trusted].certificate;
    const { status, stderr } = this.#run(
      `ts -verify -data text -in answer -CAfile ${anchor} -auth_level 2 -partial_chain`,
    );
    const openssl = status === 0 ? "accepted" : `${stderr}`;
    try {
      timestampAuthority(this.#read(anchor))(answer, TEXT);
      return { openssl, ours: "accepted" };
    } catch (error) {
      expect(error.code, error.stack).toBe("bad-timestamp");
      return { openssl, ours: error.message };
    }
  }

  #make(variant: string, command: string, ...more: string[]): string {
    const recipe = [variant, command, ...more].join();
    const name = this.#made.get(recipe) ?? `made${this.#made.size}`;
    this.#made.set(recipe, name);
    if (existsSync(join(this.#dir, name))) return name;
    const { status, stderr } = this.#run(command, ...more, "-out", name);
    expect(status, `${command}: ${stderr}`).toBe(0);
    return name;
  }

  #run(command: string, ...more: string[]) {
    return spawnSync("openssl", [...command.trim().split(/ +/), ...more], {
      cwd: this.#dir,
      input: TEXT,
      timeout: 60_000,
    });
  }

  #read(name: string): Buffer {
    return readFileSync(join(this.#dir, name));
  }

  #write(name: string, content: string | Uint8Array): void {
    writeFileSync(join(this.#dir, name), content);
  }
}
