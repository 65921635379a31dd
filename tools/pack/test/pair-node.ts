/** The processes of `examples/pair`, the line between them, and their files. */
import { spawn } from "node:child_process";
import { createDecipheriv } from "node:crypto";
import { once } from "node:events";
import { connect, createServer } from "node:net";
import { onTestFinished } from "vitest";

const WAIT_MS_MAX = 120_000;

/** Starts the example in `cwd`. No variable tells Node.js of another place for packages. */
export function runPair(cwd: string, ...args: string[]) {
  const child = spawn(process.execPath, ["main.js", ...args.map(String)], { cwd, env: {} });
  let [output, hasEnded] = ["", false];
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding("utf8").on("data", (text) => {
      output += text;
      child.emit("news");
    });
  }
  const ended = once(child, "close").then(([code]) => {
    hasEnded = true;
    child.emit("news");
    return { code, output };
  });
  const kill = async () => {
    child.kill("SIGKILL");
    await ended;
  };
  onTestFinished(kill);
  return {
    ended,
    kill,
    type: (line: string) => child.stdin.write(`${line}\n`),
    isPrimary: () =>
      output
        .match(/this node is the \w+/g)
        ?.at(-1)
        ?.endsWith("primary"),
    /** The texts that this process has reported as committed. */
    committed: () => [...output.matchAll(/^consensus: committed \S+ (.*)\n/gm)].map(([, text]) => text),
    async prints(expected: RegExp | ((output: string) => boolean)): Promise<void> {
      const signal = AbortSignal.timeout(WAIT_MS_MAX);
      while (!(expected instanceof RegExp ? expected.test(output) : expected(output))) {
        if (hasEnded || signal.aborted) throw new Error(`${expected} is not in:\n${output.slice(-4_000)}`);
        await once(child, "news", { signal }).catch(() => {});
      }
    },
  };
}

/** A proxy on the loopback address that records each direction of each connection. */
export async function recordingProxy(toPort: number) {
  const streams: Buffer[][] = [];
  let damaged: Buffer | undefined;
  const server = createServer({ noDelay: true }, (near) => {
    const far = connect({ port: toPort, host: "127.0.0.1", noDelay: true });
    for (const [from, to] of [
      [near, far],
      [far, near],
    ]) {
      const chunks: Buffer[] = [];
      streams.push(chunks);
      from.on("error", () => {}).on("close", () => to.destroy());
      from.on("data", (chunk: Buffer) => {
        chunks.push(Buffer.from(chunk));
        const at = damaged === undefined ? -1 : chunk.indexOf(damaged);
        if (at >= 0) [chunk[at], damaged] = [chunk[at] ^ 1, undefined];
        to.write(chunk);
      });
    }
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  return {
    port: server.address().port,
    recorded: () => Buffer.concat(streams.flat()),
    /** Flips one bit of these bytes when they pass the next time. */
    damageOnce: (bytes: Buffer) => {
      damaged = bytes;
    },
  };
}

export function entriesIn(log: Buffer) {
  const entries = [];
  for (let at = 0; at < log.length; at += entries.at(-1).bytes.length) {
    const bytes = log.subarray(at, at + 4 + log.readUInt32LE(at));
    entries.push({ bytes, nonce: bytes.toString("hex", 4, 16) });
  }
  return entries;
}

/** Decrypts without the example's code, and throws unless the entry's `nonce` is the true one. */
export function decrypt(key: Buffer, { bytes, nonce }): string {
  const tagAt = 21 + bytes.readUInt32LE(17);
  const cipher = createDecipheriv("aes-256-gcm", key, Buffer.from(nonce, "hex"));
  cipher.setAAD(bytes.subarray(4, tagAt)).setAuthTag(bytes.subarray(tagAt, tagAt + 16));
  return String(Buffer.concat([cipher.update(bytes.subarray(tagAt + 16)), cipher.final()]));
}
