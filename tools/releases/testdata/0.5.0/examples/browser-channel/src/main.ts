/**
 * `start [PORT]`: serves the page until Ctrl-C. The default port is 4700, and 0 means any free
 * port.
 */
import { serveBridge } from "./server.js";

const DEFAULT_PORT = 4700;

async function main(argument: string | undefined): Promise<void> {
  const port = argument === undefined ? DEFAULT_PORT : Number(argument);
  if (!Number.isInteger(port) || port < 0 || port > 65_535)
    throw new Error(`${argument} is not a port. Use a number from 0 to 65535`);
  const server = await serveBridge(port);
  process.stdout.write(`Open ${server.url} in a browser.\nPress Ctrl-C to stop the server.\n`);
  for (const signal of ["SIGINT", "SIGTERM"] as const) process.once(signal, () => void server.close());
}

main(process.argv[2]).catch((error: unknown) => {
  process.stderr.write(`browser-channel: ${reasonOf(error)}\n`);
  process.exitCode = 1;
});

function reasonOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  if (!("code" in error && error.code === "EADDRINUSE")) return error.message;
  return "the port is in use. Add another one to the command, or 0 for any free one";
}
