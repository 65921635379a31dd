/** Fetches the bytes of a program's credentials, at its start and again for each renewal. */
import { stat } from "node:fs/promises";
import { isAbsolute, sep } from "node:path";
import { readInputFile, shownPath } from "@sealane/crypto/files";
import { InputError } from "@sealane/crypto/input";
import type { Credentials, Pem } from "./credentials.js";
import { ConnectionError } from "./errors.js";

export interface Part {
  /** Its name for a message, with its path. */
  readonly what: string;
  readonly content: Pem;
}

/** Credentials that were fetched, but not checked. */
export interface Fetched {
  readonly key: Part;
  readonly certificate: Part;
  readonly authority: Part;
  readonly passphrase: string | undefined;
}

export class Source {
  readonly #given: Credentials | (() => Credentials);
  /** A program that changes its directory keeps its files. Undefined until a path needs it. */
  #directory: string | undefined;
  /** The bytes that were read from pipes and devices. Opening one again could block for ever. */
  readonly #readOnce = new Map<string, Uint8Array>();
  #hasFiles = false;
  #isFirst = true;

  constructor(given: Credentials | (() => Credentials)) {
    // The program may wipe or reuse its memory after the call.
    if (typeof given === "function") this.#given = given;
    else if (isPem(given)) this.#given = copyOf(given);
    else {
      const { key, certificate, authority, passphrase } = { ...given };
      this.#given = { key: copyOf(key), certificate: copyOf(certificate), authority: copyOf(authority), passphrase };
    }
  }

  /** Whether a later `fetch` may give other credentials than the first one. */
  get canChange(): boolean {
    return this.#hasFiles || typeof this.#given === "function";
  }

  /** @throws {ConnectionError} `bad-credentials`. */
  async fetch(): Promise<Fetched> {
    const credentials = this.#call();
    // Parts with one path must come from one version of the file.
    const files = new Map<string, Uint8Array>();
    const part = async (name: string, pem: Pem): Promise<Part> => {
      if (!isPem(pem)) throw unusable(name, "it is missing. Give PEM text or the path of a file in `credentials`");
      if (typeof pem !== "string" || pem.includes("-----BEGIN")) return { what: name, content: copyOf(pem) };
      const what = `${name} ${shownPath(pem)}`;
      try {
        const content = files.get(pem) ?? (await this.#read(pem));
        files.set(pem, content);
        return { what, content };
      } catch (error) {
        throw error instanceof InputError ? unusable(what, error.message) : error;
      }
    };
    let fetched: Fetched;
    if (isPem(credentials)) {
      const { what, content } = await part("credentials", credentials);
      const named = (name: string): Part => ({
        what: what.replace("credentials ", `${name} in `).replace(/^credentials$/, name),
        content,
      });
      fetched = {
        key: named("key"),
        certificate: named("certificate"),
        authority: named("authority"),
        passphrase: undefined,
      };
    } else {
      const { key, certificate, authority, passphrase } = { ...credentials };
      fetched = {
        key: await part("key", key),
        certificate: await part("certificate", certificate),
        authority: await part("authority", authority),
        passphrase,
      };
    }
    this.#isFirst = false;
    return fetched;
  }

  #call(): Credentials {
    if (typeof this.#given !== "function") return this.#given;
    let credentials: Credentials;
    try {
      credentials = this.#given();
    } catch (cause) {
      throw unusable("credentials", "the function `credentials` has thrown an error. See the cause", cause);
    }
    if (!(credentials instanceof Promise)) return credentials;
    credentials.catch(() => undefined);
    throw unusable("credentials", "the function `credentials` has returned a promise. Let it return them at once");
  }

  async #read(path: string): Promise<Uint8Array> {
    const known = this.#readOnce.get(path);
    if (known !== undefined) return known;
    if (!isAbsolute(path)) this.#directory ??= process.cwd();
    // The system resolves "..", because it may follow a symbolic link.
    const full = isAbsolute(path) ? path : this.#directory + sep + path;
    const info = await stat(full).catch(() => undefined);
    // `readInputFile` explains why there is no file. It gets the original text, so that it can hide
    // a key that was given in place of a path.
    if (info === undefined || info.isDirectory()) return readInputFile(this.#isFirst ? path : full);
    if (info.isFile() && !/^\/dev\/(stdin|fd\/)/.test(full)) {
      this.#hasFiles = true;
      return readInputFile(full);
    }
    if (!this.#isFirst) throw new InputError("unreadable", "it is no longer a regular file");
    const content = await readInputFile(full);
    this.#readOnce.set(path, content);
    return content;
  }
}

export function unusable(what: string, why: string, cause?: unknown): ConnectionError {
  return new ConnectionError(
    "bad-credentials",
    `Cannot use the ${what}: ${why}.`,
    cause === undefined ? {} : { cause },
  );
}

function isPem(value: unknown): value is Pem {
  return typeof value === "string" || value instanceof Uint8Array;
}

function copyOf(pem: Pem): Pem {
  return pem instanceof Uint8Array ? new Uint8Array(pem) : pem;
}
