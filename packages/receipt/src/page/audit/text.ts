/** Puts a line into the document, so that no character hides and no word breaks. */
import { create } from "../../create.js";
import { piecesOf } from "./hidden.js";
import { type Line, UNVERIFIED } from "./rows.js";

/** Each press of a line's button shows this much more. */
const MORE_CHARS = 20_000;
/** A UUID in quotes is shorter, and so is any amount or date. */
const WORD_CHARS_MAX = 40;
/** Only a longer word may break in a column. A SHA-256 in hex is shorter. */
const UNBROKEN_CHARS_MAX = 80;
/** A space between digits belongs to its amount or date. */
const SPACE = /((?<!\d) | (?!\d))/;
const BETWEEN_JSON_PARTS = /(?<=,)(?=["[{])|(?<=":)/;
/** Browsers keep the first kind whole. Boxes around the second kind would reverse their order. */
const NEEDS_NO_BOX = /^ ?[\p{L}\p{N}]*[.,:]?$|[\p{Script=Arabic}\p{Script=Hebrew}]/u;

/** @param firstChars - A button reveals the text after so many characters. */
export function lineOf(line: Line, firstChars: number): HTMLElement {
  const { mark, text, isPast } = typeof line === "string" ? { mark: undefined, text: line, isPast: false } : line;
  const element = create("div", isPast ? "was" : "");
  element.classList.toggle("prose", text.length > WORD_CHARS_MAX);
  element.append(text.length <= firstChars ? fragmentOf(text) : folded(text, firstChars));
  if (mark === UNVERIFIED) element.append(" ", create("span", "mark", mark));
  else if (mark !== undefined) element.prepend(create("span", "mark", mark));
  return element;
}

/** Browsers break a line at any hyphen or slash. So a word with such a sign gets a box. */
export function wordsOf(text: string): (string | Node)[] {
  return text
    .split(SPACE)
    .flatMap((word) => word.split(BETWEEN_JSON_PARTS))
    .flatMap((word) => (word.length > WORD_CHARS_MAX ? word.split(/(?<=,)|( )/).filter(Boolean) : word))
    .map((word) => {
      if (word.length > UNBROKEN_CHARS_MAX) return create("span", "long", word);
      return NEEDS_NO_BOX.test(word) ? word : create("span", "word", word);
    });
}

function folded(text: string, firstChars: number): Node {
  const more = create("button", "");
  const fragment = document.createDocumentFragment();
  let end = 0;
  const reveal = (chars: number) => {
    const start = end;
    end += chars + ((text.codePointAt(start + chars - 1) ?? 0) > 0xffff ? 1 : 0); // a pair stays together
    const restChars = text.slice(end, end + WORD_CHARS_MAX).search(/[ ",]|$/);
    if (restChars < WORD_CHARS_MAX) end += restChars; // and so does a word
    more.before(fragmentOf(text.slice(start, end)));
    if (end >= text.length) more.remove();
    else more.textContent = `${(text.length - end).toLocaleString("en-US")} more`;
  };
  more.addEventListener("click", () => reveal(MORE_CHARS));
  fragment.append(more);
  reveal(firstChars);
  return fragment;
}

function fragmentOf(text: string): Node {
  const fragment = document.createDocumentFragment();
  for (const piece of visible(text)) fragment.append(piece);
  fragment.normalize();
  return fragment;
}

/** Names each character that the verifier would escape, instead of obeying it. */
function visible(text: string): readonly (string | Node)[] {
  return piecesOf(text).flatMap((piece) =>
    typeof piece === "string" ? wordsOf(piece) : create("span", "mark", piece.name),
  );
}
