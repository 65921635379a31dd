/**
 * The formats that the nodes of a service share. A release may bring new ones. The service uses
 * them only when every node can read them, so that nodes can be upgraded one by one
 * (docs/spec/node.md §7). Each set of formats has a number, and knows all earlier sets.
 *
 * If you change what nodes write to each other, add a set. Until the service uses it, nodes must
 * write what they wrote before.
 */
import type { Reader } from "@sealane/kv";
import { FaultError } from "../../base/errors.js";
import { type Formats, formatsIn } from "../../base/tables.js";

/** What this release says about itself. Tests and simulations can run as other releases. */
export interface Release {
  /** The version of the package `@sealane/node`. */
  readonly name: string;
  /** The newest formats that it knows. */
  readonly formats: number;
}

/**
 * The newest formats of this release.
 *
 * 1. Entries and snapshots of CCF's version 1, version 2 of the channel and of its consensus
 *    messages, format 1 of forwarded requests.
 * 2. The same, and the service records the migrations of its application. Trusted nodes learn
 *    before they join the configuration, or stay learners as spares.
 * 3. The same, and keys of records, ids of users and roles may be Unicode text. Values may hold
 *    numbers with more digits than a double keeps. Entries have stamps.
 * 4. The same, and records may be appended. No primary changes or removes such a record.
 *    Statements may name the codecs of a map's keys. Nodes refuse version 2 of the channel.
 * 5. The same, and entries and snapshots have version 2 of the sealing. A node tells the primary
 *    of its gap. After a restore, the keys of events end with its mark. The ledger can
 *    switch on the gate of a log.
 */
export const FORMATS_NEWEST = 5;
/** The first formats in which the ledger records migrations. */
export const FORMATS_WITH_MIGRATIONS = 2;
/** The first formats in which every primary sends the log to learners. */
export const FORMATS_WITH_LEARNERS = 2;
/** The first formats in which entries have stamps. */
export const FORMATS_WITH_STAMPS = 3;
/** The first formats with version 2 of statements. */
export const FORMATS_WITH_KEY_CODECS = 4;
/** The first formats whose nodes all know version 3 of the channel. */
export const FORMATS_WITH_HYBRID_CHANNELS = 4;
/** The first formats whose keys and nonces stay unique if a directory is put back. */
export const FORMATS_WITH_SEALING_2 = 5;
/** The first formats in which every primary can read that a backup has a gap. */
export const FORMATS_WITH_GAPS = 5;
/** The first formats in which every node demands API keys for a ledger of `sealane/log`. */
export const FORMATS_WITH_LOG_GATE = 5;
/** The first formats whose directories have a record with a checksum, and copies of their files. */
export const FORMATS_WITH_RECORD = 5;

/** A release without a name, for cores that no package runs. */
export const THIS_RELEASE: Release = { name: "this release", formats: FORMATS_NEWEST };

/**
 * A primary could not run an application with migrations until all nodes are upgraded, and the
 * service would stand still for so long.
 * @throws FaultError `application-too-new`.
 */
export function assertMayMigrate(reader: Reader, { migrations }: { readonly migrations: readonly unknown[] }): void {
  const formats = formatsIn(reader);
  if (migrations.length === 0 || formats >= FORMATS_WITH_MIGRATIONS) return;
  throw new FaultError(
    "application-too-new",
    `This application has migrations, but the service uses formats ${formats}, which cannot record them. ` +
      "Start this node with the application that it had before. Install the new one when `sealane status` " +
      `shows formats ${FORMATS_WITH_MIGRATIONS}.`,
  );
}

/**
 * @param needed - What a ledger or a directory needs.
 * @throws FaultError `release-too-old` when this release cannot read it.
 */
export function assertKnown(own: Release, needed: Formats | undefined): void {
  if (needed === undefined || needed.formats <= own.formats) return;
  throw new FaultError(
    "release-too-old",
    `The service uses formats ${needed.formats}, and Sealane ${own.name} knows only formats up to ${own.formats}. ` +
      `Install Sealane ${needed.release} or later, and start this node again.`,
  );
}
