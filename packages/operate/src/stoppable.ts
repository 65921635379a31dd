/** Lets a signal stop a long task, whose every step reads a file. */
import type { LedgerFile, LedgerSource } from "@sealane/ledger";

/** After the signal, each use of the source throws its reason. */
export function stoppable(source: LedgerSource, signal: AbortSignal | undefined): LedgerSource {
  const watched = (file: LedgerFile): LedgerFile => ({
    name: file.name,
    size: file.size,
    locate: async () => file.locate?.(),
    async read(offset, length, into) {
      signal?.throwIfAborted();
      return file.read(offset, length, into);
    },
  });
  return {
    async files() {
      signal?.throwIfAborted();
      return (await source.files()).map(watched);
    },
    async hold(use) {
      signal?.throwIfAborted();
      const run = (files: readonly LedgerFile[]) => use(files.map(watched));
      return source.hold === undefined ? run(await source.files()) : source.hold(run);
    },
  };
}
