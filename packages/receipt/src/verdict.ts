/** The result of checking a proof or a receipt. */
import type { Level, ProofFacts } from "@sealane/verify";
import type { Description, ReceiptFacts } from "@sealane/verify/parts";
import type { Tone } from "./headline.js";

export interface Verdict {
  /** Whether everything holds. */
  readonly holds: boolean;
  /** Without a certificate that the page trusts, it says that anybody could have made the file. */
  readonly title: string;
  /**
   * The colour of the title. It follows the weakest part of the file.
   * - `good` is green. Your own certificate fits, and every part is `recorded` or `witnessed`.
   * - `asserted` is blue. Your own certificate fits, but only the operators vouch for some part.
   * - `open` is amber. The file has limits, or was checked with the certificate inside it.
   * - `bad` is red. The file is false, lacks events, misses your policy, or was not checked.
   */
  readonly tone: Tone;
  /** Whom the reader still has to trust. Only a valid proof or receipt has this. */
  readonly level?: Level;
  /** The parts of the proof. False parts come last. A limit says what is not proven. */
  readonly parts: readonly { readonly holds: boolean; readonly isLimit?: boolean; readonly text: string }[];
  /** Only a valid receipt has these. */
  readonly facts?: ReceiptFacts;
  /** Only a valid proof has these. */
  readonly proof?: ProofFacts;
  /** What a valid proof shows: what, who and when. */
  readonly fields?: Description["fields"];
  /** False if a valid proof or receipt leaves something open. */
  readonly isWhole?: boolean;
  /** The claims of the application as text, if they came with the receipt and are true. */
  readonly claims?: string;
}
