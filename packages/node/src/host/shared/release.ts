/** The release of this package, as nodes tell each other. */
import { readFileSync } from "node:fs";
import { fieldsOf } from "@sealane/wire";
import { FORMATS_NEWEST, type Release } from "../../core/state/formats.js";

const manifest: unknown = JSON.parse(readFileSync(new URL("../../../package.json", import.meta.url), "utf8"));

export const RELEASE: Release = { name: String(fieldsOf(manifest).version), formats: FORMATS_NEWEST };
