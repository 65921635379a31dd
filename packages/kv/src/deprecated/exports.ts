/** What `@sealane/kv` exported in 0.1.0, and keeps for programs of that release. */
export {
  /** @deprecated Use the codec `json`. */
  canonicalJson,
} from "../json.js";
