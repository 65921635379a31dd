/** The release of this package, as nodes tell each other. */
import { FORMATS_NEWEST, type Release } from "../../core/state/formats.js";

/** A bundled program has no package.json to read. A test compares the name with that file. */
export const RELEASE: Release = { name: "0.7.0", formats: FORMATS_NEWEST };
