/** Sizes and bounds of entries and snapshots. Readers check them before they allocate memory. */

const MIB = 1024 * 1024;

/** Version, flags and size. */
export const ENTRY_HEADER_BYTES = 8;
export const FLAGS_OFFSET = 1;
export const SIZE_OFFSET = 2;
export const TAG_BYTES = 16;
export const IV_BYTES = 12;
/** The GCM tag comes after the header. The IV and the length of the public domain follow. */
export const TAG_OFFSET = ENTRY_HEADER_BYTES;
export const IV_OFFSET = TAG_OFFSET + TAG_BYTES;
export const PUBLIC_LENGTH_OFFSET = IV_OFFSET + IV_BYTES;
/** The public domain starts here. */
export const PUBLIC_OFFSET = PUBLIC_LENGTH_OFFSET + 8;
export const DIGEST_BYTES = 32;

/** The smallest public domain has only the entry type, the seqno and a reserved field. */
export const PUBLIC_BYTES_MIN = 1 + 8 + 8;
export const ENTRY_BYTES_MIN = PUBLIC_OFFSET + PUBLIC_BYTES_MIN;

/**
 * The longest entry. A transaction has at most 32 MiB, and its stamp adds up to 4 MiB. A frame
 * between nodes may have 64 MiB, so an entry always fits into one.
 */
export const ENTRY_BYTES_MAX = 37 * MIB;
/** The most maps in one domain of an entry: 1,024 of a transaction, and two of its stamp. */
export const MAPS_MAX = 1_026;
/**
 * The most writes and removes in one domain of an entry. It bounds the number of objects that an
 * entry full of tiny keys can create. A transaction has at most 262,144. Its stamp adds two, and
 * one for each bucket and each map.
 */
export const CHANGES_MAX = 262_144 + 2 + 65_536 + 1_024;
/** The longest name of a map, in bytes of UTF-8. */
export const NAME_BYTES_MAX = 1_024;

/**
 * The longest snapshot. It is one AES-GCM message, which has at most 64 GiB − 32 bytes (NIST SP
 * 800-38D §5.2.1.1).
 */
export const SNAPSHOT_BYTES_MAX = 65_536 * MIB - 32;
/** Snapshots are written and read in pieces of this size. One takes one or two milliseconds. */
export const SNAPSHOT_PIECE_BYTES = MIB / 16;
/** The most keys in one map of a snapshot. More keys would not fit into its length anyway. */
export const SNAPSHOT_KEYS_MAX = 2 ** 31;
/**
 * The most maps in one domain of a snapshot. A snapshot has all maps of the service, an entry only
 * those of one transaction.
 */
export const SNAPSHOT_MAPS_MAX = 65_536;
/** The most views in the history of a snapshot: one election per minute for two years. */
export const VIEWS_MAX = 1_048_576;

/** A chunk file ends at the first signature after this size. */
export const CHUNK_BYTES_DEFAULT = 5 * MIB;
/** A chunk file starts with the offset of its positions table, a u64. It is 0 in an open chunk. */
export const CHUNK_HEADER_BYTES = 8;
/** The positions table has one u32 per entry (docs/spec/ledger.md §1.2). */
export const POSITION_BYTES = 4;
/** Positions in a chunk file are u32 (docs/spec/ledger.md §1.2). */
export const CHUNK_BYTES_MAX = 0xffff_ffff;

/** Entry flags (docs/spec/ledger.md §2). */
export const FLAG_CHUNK_ENDS_AFTER = 0x01;
export const FLAG_CHUNK_ENDS_BEFORE = 0x02;
export const FLAGS_KNOWN = FLAG_CHUNK_ENDS_AFTER | FLAG_CHUNK_ENDS_BEFORE;
