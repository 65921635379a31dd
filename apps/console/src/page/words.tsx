/** Lets a text wrap, but never inside a number, a date, a UUID or a short word. */

/** A UUID has this length, and fits on a phone. */
const WORD_CHARS_MAX = 36;
/** An element for each word of a longer text would slow the page down. */
const TEXT_CHARS_MAX = 16_384;
/** Keys often join these two, and the whole is then too long for one line. */
const UUID_OR_TIME = /([\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|\d{4}-\d\d-\d\d(?:T[\d:.]{5,18}Z?)?)/i;
const WORD = /((?:[\p{Script=Latin}\p{Sc}\d_@.+%-]|(?<=\d)[,:/](?=\d))+)/u;
const NUMBER = /(-?\d+(?:\.\d+)?)/;

export function Words({ text }: { readonly text: string }) {
  if (text.length > TEXT_CHARS_MAX) return <>{text}</>;
  return (
    <>
      {text
        .split(WORD)
        .map((part, at) => (at % 2 === 0 ? <Gap key={at} text={part} /> : <Word key={at} text={part} />))}
    </>
  );
}

/** JSON has no spaces, so a line may end after its commas and colons. */
function Gap({ text }: { readonly text: string }) {
  return <>{text.split(/(?<=,|":)(?=["{[])/).flatMap((part, at) => (at === 0 ? [part] : [<wbr key={at} />, part]))}</>;
}

function Word({ text }: { readonly text: string }) {
  if (text.length <= WORD_CHARS_MAX) return <span class="word">{text}</span>;
  const parts = text.split(UUID_OR_TIME.test(text) ? UUID_OR_TIME : NUMBER);
  return (
    <>
      {parts.map((part, at) => (at % 2 === 1 && part.length <= WORD_CHARS_MAX ? <Word key={at} text={part} /> : part))}
    </>
  );
}
