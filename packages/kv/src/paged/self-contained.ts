/**
 * Tells whether the source text of a function decides what it returns. If it does, an index that
 * was derived with the same text is still right. This is no parser. In doubt it says no, which only
 * makes a start compare the index with its map.
 */

const NAME = /(?<![\p{ID_Continue}$])[\p{ID_Start}_$][\p{ID_Continue}$]*/gu;
const PROPERTY = /\. *[\p{ID_Start}_$][\p{ID_Continue}$]*/gu;
const STRING = /"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'/g;
/** Words of the language, and built-in objects that depend on no setting of the machine. */
const FIXED: ReadonlySet<string> = new Set(
  `const let var function return if else for of in typeof instanceof void new throw true false null
   undefined NaN Infinity Array BigInt Boolean JSON Math Number Object String`.split(/\s+/),
);

export function isSelfContained(source: string): boolean {
  // A quote in a comment, a regular expression or a template could hide code.
  const plain = /[/`]/.test(source) ? source : source.replace(STRING, "0");
  const code = plain.replace(/\.\.\.|\$\{/g, " ").replace(PROPERTY, " ");
  // A method has its name before its parameters.
  const [head, parameters = ""] = /^[\s\w$]*\(([^()=[\]]*)\)/.exec(code) ?? /^([\w$]+)\s*=>/.exec(code) ?? [];
  if (head === undefined) return false;
  // In `{ port: name }`, only `name` is a variable.
  const bound = parameters.replace(/[\w$]+\s*:/g, " ").match(NAME) ?? [];
  const declared = Array.from(code.matchAll(/\b(?:const|let|var)\s+([\w$]+)/g), ([, name]) => name);
  return (code.slice(head.length).match(NAME) ?? []).every(
    (name) => FIXED.has(name) || [...bound, ...declared].includes(name),
  );
}
