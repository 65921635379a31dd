/** Lets a signal stop a long task, whose every step reads a file. */
import type { LedgerSource } from "@sealane/ledger";

/** After the signal, each use of the source throws its reason. */
export function stoppable(source: LedgerSource, signal: AbortSignal | undefined): LedgerSource {
  return {
    async files() {
      signal?.throwIfAborted();
      return (await source.files()).map((file) => ({
        name: file.name,
        size: file.size,
        locate: async () => file.locate?.(),
        async read(offset, length, into) {
          signal?.throwIfAborted();
          return file.read(offset, length, into);
        },
      }));
    },
  };
}
