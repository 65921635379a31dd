/** The caller of an entry whom an embedded program has named (docs/embedded.md). */

/** It follows the name. Nodes refuse a user whose id ends so. */
export const PROGRAM_SUFFIX = " (program's word)";
