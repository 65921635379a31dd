/**
 * Cuts the power of the page file at one step of a checkpoint. The process dies, and each write
 * since the last sync is kept, lost or torn. The file `FOLDER.cut` names the step, and the process
 * that meets it removes that file.
 */
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";

const SLOT = 4_096;
const SECTOR = 512;
const order = `${process.argv[2]}.cut`;
const { openSync, writevSync, fdatasync } = fs;
let pages;
/** What each write since the last sync has replaced. */
const unsynced = [];
let hasNewHead = false;
let isAfterCheckpoint = false;

function reach(step) {
  if (!fs.existsSync(order)) return;
  const wanted = JSON.parse(fs.readFileSync(order, "utf8"));
  if (wanted.step !== step) return;
  for (const { position, before } of unsynced.reverse()) {
    const isKept = {
      all: () => true,
      none: () => false,
      head: () => position < 2 * SLOT,
      some: () => Math.random() < 0.5,
    };
    for (let at = 0; at < before.length; at += SECTOR)
      if (!isKept[wanted.keeps]()) writevSync(pages, [before.subarray(at, at + SECTOR)], position + at);
  }
  fs.rmSync(order);
  process.kill(process.pid, "SIGKILL");
}

fs.openSync = (path, ...rest) => {
  const descriptor = openSync(path, ...rest);
  if (`${path}`.endsWith("pages.cache")) pages = descriptor;
  return descriptor;
};

fs.writevSync = (descriptor, parts, position) => {
  if (descriptor !== pages) return writevSync(descriptor, parts, position);
  const before = Buffer.alloc(Buffer.concat(parts).length);
  fs.readSync(pages, before, 0, before.length, position);
  unsynced.push({ position, before });
  const written = writevSync(descriptor, parts, position);
  hasNewHead ||= position < 2 * SLOT;
  if (position < 2 * SLOT) reach("head written");
  else reach(isAfterCheckpoint ? "first page written" : "later page written");
  isAfterCheckpoint = false;
  return written;
};

fs.fdatasync = (descriptor, done) => {
  if (descriptor !== pages) return fdatasync(descriptor, done);
  const [count, what] = [unsynced.length, hasNewHead ? "head" : "pages"];
  hasNewHead = false;
  fdatasync(descriptor, (error) => {
    reach(`syncing ${what}`);
    unsynced.splice(0, count);
    reach(`${what} synced`);
    isAfterCheckpoint = what === "head";
    done(error);
  });
};
syncBuiltinESMExports();
