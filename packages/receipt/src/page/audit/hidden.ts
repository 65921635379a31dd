/** Finds the characters that the verifier would escape, for the page and for its CSV. */
import { visibleText } from "@sealane/verify/parts";

/** Plain text, or the name of one character, such as `U+200B`. */
type Piece = string | { readonly name: string };

export function piecesOf(text: string): Piece[] {
  // The pieces have no backslash, so every escape in them is the verifier's.
  const pieces = text.split("\\").map((piece) => visibleText(piece).split(/((?:\\u[\da-f]{4})+)/));
  return pieces.flatMap((parts, at) => [
    ...(at > 0 ? ["\\"] : []),
    ...parts.flatMap<Piece>((part, index) => (index % 2 === 0 ? part : namesOf(JSON.parse(`"${part}"`)))),
  ]);
}

function namesOf(hidden: string): Piece[] {
  return [...hidden].map((each) => ({ name: `U+${each.codePointAt(0)?.toString(16).toUpperCase().padStart(4, "0")}` }));
}
