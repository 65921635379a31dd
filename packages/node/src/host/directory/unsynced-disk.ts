/** The disk of a temporary ledger. Nobody opens it after a power cut, so nothing is synced. */
import { mkdir } from "node:fs/promises";
import { type LocalDisk, nodeDisk } from "@sealane/ledger/files";

export const unsyncedDisk: LocalDisk = {
  ...nodeDisk,
  open: async (path, mode, _, permissions) => ({
    ...(await nodeDisk.open(path, mode, false, permissions)),
    async sync() {},
  }),
  makeDirectory: async (path, mode) => void (await mkdir(path, { recursive: true, mode })),
  async syncDirectory() {},
};
