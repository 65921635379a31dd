/** A stand-in for configfs-tsm, in memory. It follows the rules of the kernel's interface. */
import { concatBytes, fromHex, fromUtf8, utf8 } from "@sealane/wire";
import { REPORT_DATA_BYTES } from "../snp/report.js";
import { CERTIFICATE_GUIDS, ROW_BYTES, TSM_DIRECTORY, type TsmFiles } from "../snp/request.js";

/** The driver hands out whole pages. */
const PAGE_BYTES = 4096;

export interface Device {
  readonly provider: string;
  readonly privilegeFloor: number;
  /** VCEK, ASK and ARK in DER, or nothing. */
  readonly certificates: readonly Uint8Array[];
  report(reportData: Uint8Array, privilegeLevel: number): Uint8Array;
}

interface Entry {
  /** It counts the writes. */
  generation: number;
  privilegeLevel: number;
  inblob: Uint8Array;
}

/** @returns The files, and a function that lists the entries that nobody has removed. */
export function tsmFiles(device: Device): { files: TsmFiles; entries(): string[] } {
  const entries = new Map<string, Entry>();

  function find(path: string): [Entry, string] {
    const [directory, name] = split(path);
    return [entries.get(directory) ?? fail("ENOENT", path), name];
  }

  const files: TsmFiles = {
    async mkdir(path) {
      if (split(path)[0] !== TSM_DIRECTORY) fail("ENOENT", path);
      if (entries.has(path)) fail("EEXIST", path);
      entries.set(path, { generation: 0, privilegeLevel: 0, inblob: new Uint8Array() });
    },
    async rmdir(path) {
      if (!entries.delete(path)) fail("ENOENT", path);
    },
    async writeFile(path, data) {
      const [entry, name] = find(path);
      if (name === "inblob") {
        if (data.length > REPORT_DATA_BYTES) fail("EFBIG", path);
        entry.inblob = Uint8Array.from(data);
      } else if (name === "privlevel") {
        const level = Number(fromUtf8(data));
        if (!(level >= device.privilegeFloor && level <= 3)) fail("EINVAL", path);
        entry.privilegeLevel = level;
      } else {
        fail("EACCES", path);
      }
      entry.generation++;
    },
    async readFile(path) {
      const [entry, name] = find(path);
      switch (name) {
        case "provider":
          return utf8(`${device.provider}\n`);
        case "generation":
          return utf8(`${entry.generation}\n`);
        case "privlevel_floor":
          return utf8(`${device.privilegeFloor}\n`);
        case "outblob":
        case "auxblob":
          // AMD's driver takes no shorter data.
          if (entry.inblob.length !== REPORT_DATA_BYTES || entry.privilegeLevel < device.privilegeFloor)
            fail("EINVAL", path);
          return name === "outblob" ? device.report(entry.inblob, entry.privilegeLevel) : tableOf(device.certificates);
        default:
          return fail(name === "inblob" || name === "privlevel" ? "EACCES" : "ENOENT", path);
      }
    },
  };
  return { files, entries: () => [...entries.keys()] };
}

function tableOf(certificates: readonly Uint8Array[]): Uint8Array {
  if (certificates.length === 0) return new Uint8Array();
  const rows = new Uint8Array((certificates.length + 1) * ROW_BYTES);
  const view = new DataView(rows.buffer);
  let offset = rows.length;
  for (const [index, { length }] of certificates.entries()) {
    rows.set(fromHex(CERTIFICATE_GUIDS[index] ?? ""), index * ROW_BYTES);
    view.setUint32(index * ROW_BYTES + 16, offset, true);
    view.setUint32(index * ROW_BYTES + 20, length, true);
    offset += length;
  }
  return concatBytes(rows, ...certificates, new Uint8Array(PAGE_BYTES - (offset % PAGE_BYTES)));
}

function split(path: string): [string, string] {
  const slash = path.lastIndexOf("/");
  return [path.slice(0, slash), path.slice(slash + 1)];
}

function fail(code: string, path: string): never {
  throw Object.assign(new Error(`${code}: ${path}`), { code });
}
