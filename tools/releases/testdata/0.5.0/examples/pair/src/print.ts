/** What a node tells the person who runs it. */
import { errorMessage } from "@sealane/wire";

export function print(line: string): void {
  process.stdout.write(`${line}\n`);
}

export function warn(line: string): void {
  process.stderr.write(`${line}\n`);
}

export function fail(error: unknown): never {
  warn(errorMessage(error));
  process.exit(1);
}
