/**
 * The programs of a folder note their options `checkpoints` and `backup` in it. A node that serves
 * the folder writes these settings into the ledger, and then removes the notes.
 */
import { rm } from "node:fs/promises";
import { notePath, readNote, writeNote } from "./notes.js";

/** A node leaves `served` there, with what it must know before it can read its ledger. */
export type SettingsName = "checkpoints" | "backup" | "served";

/** The address of an authority may hold a password, so only the owner can read these notes. */
export async function noteSettings(folder: string, name: SettingsName, settings: object): Promise<void> {
  if (JSON.stringify(await notedSettings(folder, name)) === JSON.stringify(settings)) return;
  // If the write fails, no older settings may stay.
  await forgetSettings(folder, name);
  await writeNote(pathOf(folder, name), settings, 0o600);
}

export function notedSettings<T>(folder: string, name: SettingsName): Promise<T | undefined> {
  return readNote<T>(pathOf(folder, name));
}

export function forgetSettings(folder: string, name: SettingsName): Promise<void> {
  return rm(pathOf(folder, name), { force: true });
}

function pathOf(folder: string, name: SettingsName): string {
  return notePath(folder, `${name}-settings.note`);
}
