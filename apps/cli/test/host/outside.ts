/** Files of the protected machine, to which the host points the node. Nothing may touch them. */
import { cpSync, existsSync, lstatSync, mkdtempSync, readdirSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { at } from "../consortium.js";

export const BAIT = "a file of the protected machine, which is not the business of the host";

export class Outside {
  readonly path = mkdtempSync(at("outside-"));
  readonly #opened = new Set<string>();
  #made = 0;
  #before = new Map<string, string>();

  /** Returns a path at which nothing exists. */
  freePath(): string {
    return join(this.path, `${this.#made++}`);
  }

  /** Copies a file or folder, and returns the new path. A missing one becomes a secret file. */
  copyOf(original: string): string {
    const path = this.freePath();
    if (existsSync(original)) cpSync(original, path, { recursive: true });
    else writeFileSync(path, BAIT, { mode: 0o600 });
    return path;
  }

  /** From now on, each change counts. Linux notes a read if the last one is as old as this. */
  seal(): void {
    for (const path of this.#files()) utimesSync(path, 1, 1);
    this.#before = this.#state();
  }

  noteOpened(path: string): void {
    if (path.startsWith(this.path)) this.#opened.add(path);
  }

  /** The files that were opened, read, written, made or removed. */
  touched(): string[] {
    const [before, now] = [this.#before, this.#state()];
    const changed = [...before.keys(), ...now.keys()].filter((path) => before.get(path) !== now.get(path));
    return [...new Set([...this.#opened, ...changed])];
  }

  #files(): string[] {
    const paths = readdirSync(this.path, { recursive: true }).map((name) => join(this.path, `${name}`));
    return paths.filter((path) => lstatSync(path).isFile());
  }

  #state(): Map<string, string> {
    const stateOf = ({ atimeMs, mtimeMs, size, mode }): string => `${atimeMs} ${mtimeMs} ${size} ${mode}`;
    return new Map(this.#files().map((path) => [path, stateOf(lstatSync(path))]));
  }
}
