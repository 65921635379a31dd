/**
 * Runs functions in a process of its own, so that its CPU time can be told from that of others. The
 * process offers an object of functions with `serve`, and a `Worker` calls them by name. Arguments
 * and results travel as JSON.
 */
import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";

/** Every call ends sooner, even on a busy machine. A process that needs longer is broken. */
const CALL_MS_MAX = 900_000;
const STOP_MS_MAX = 10_000;

type Functions = Readonly<Record<string, (...args: never[]) => unknown>>;

interface Call {
  readonly id: number;
  readonly name: string;
  readonly args: readonly unknown[];
}

interface Answer {
  readonly id: number;
  readonly value?: unknown;
  readonly error?: string;
}

export class Worker<F extends Functions> {
  readonly #child: ChildProcess;
  readonly #waiting = new Map<number, (answer: Answer) => void>();
  #lastId = 0;

  /**
   * @param module - The file that calls `serve`.
   * @param execArgv - Options for Node.js, such as `--perf-basic-prof`.
   */
  constructor(module: URL, execArgv: readonly string[] = []) {
    this.#child = fork(module, { execArgv: [...execArgv] });
    // A process that is frozen would not notice that this one is gone.
    const wake = (): void => void this.#child.kill("SIGCONT");
    process.once("exit", wake);
    this.#child.once("exit", () => process.off("exit", wake));
    this.#child.on("message", (answer: Answer) => this.#waiting.get(answer.id)?.(answer));
    this.#child.on("exit", (code, signal) => {
      for (const [id, settle] of this.#waiting) settle({ id, error: `the process ended with ${signal ?? code}` });
    });
  }

  get pid(): number {
    return this.#child.pid ?? 0;
  }

  async call<N extends keyof F & string>(name: N, ...args: Parameters<F[N]>): Promise<Awaited<ReturnType<F[N]>>> {
    if (!this.#isRunning) throw new Error(`${name}: the process has ended`);
    const id = ++this.#lastId;
    const answer = await new Promise<Answer>((resolve) => {
      const timer = setTimeout(() => resolve({ id, error: "it took too long" }), CALL_MS_MAX);
      this.#waiting.set(id, (given) => {
        clearTimeout(timer);
        resolve(given);
      });
      this.#child.send({ id, name, args } satisfies Call);
    });
    this.#waiting.delete(id);
    if (answer.error !== undefined) throw new Error(`${name}: ${answer.error}`);
    return answer.value as Awaited<ReturnType<F[N]>>; // the result of that function
  }

  /** Lets the process end by itself, which also runs the cleanup that it gave to `serve`. */
  async stop(): Promise<void> {
    if (!this.#isRunning) return;
    const exited = once(this.#child, "exit");
    this.#child.disconnect();
    const timer = setTimeout(() => this.#child.kill("SIGKILL"), STOP_MS_MAX);
    await exited;
    clearTimeout(timer);
  }

  async kill(): Promise<void> {
    if (this.#child.exitCode !== null || this.#child.signalCode !== null) return;
    const exited = once(this.#child, "exit");
    this.#child.kill("SIGKILL");
    await exited;
  }

  get #isRunning(): boolean {
    return this.#child.exitCode === null && this.#child.signalCode === null && this.#child.connected;
  }
}

/**
 * Offers functions to the process that started this one.
 * @param cleanUp - Runs before this process ends, also when the other process is gone.
 */
export function serve(functions: Functions, cleanUp: () => unknown = () => undefined): void {
  const carryOut = async ({ name, args }: Call): Promise<unknown> => functions[name]?.(...(args as never[]));
  process.on("message", (call: Call) => {
    carryOut(call).then(
      (value) => process.send?.({ id: call.id, value } satisfies Answer),
      (error: unknown) => process.send?.({ id: call.id, error: textOf(error) } satisfies Answer),
    );
  });
  process.on("disconnect", () => {
    void Promise.resolve(cleanUp()).finally(() => process.exit());
  });
}

function textOf(error: unknown): string {
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}
