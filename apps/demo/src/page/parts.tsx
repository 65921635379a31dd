/** The bytes of a message, part by part, with what protects them. */
import { bytes } from "@sealane/console/ui";
import type { PartView, Protection } from "../server/feed.js";

const WORDS: Readonly<Record<Protection, string>> = {
  open: "Readable",
  authenticated: "Readable, and protected against changes",
  encrypted: "Encrypted",
};

export function Legend() {
  return (
    <ul class="legend">
      {Object.entries(WORDS).map(([protection, words]) => (
        <li key={protection} class={protection}>
          {words}
        </li>
      ))}
    </ul>
  );
}

export function Parts({ parts }: { readonly parts: readonly PartView[] }) {
  return (
    <ul class="parts">
      {parts.map((part, index) => (
        <li key={index} class={part.protection}>
          <span class="out-of-sight">{WORDS[part.protection]}: </span>
          <strong>{part.name}</strong> {part.value}
          {part.bytes !== null && <span class="size"> {bytes(part.bytes)}</span>}
          {part.hex !== "" && <span class="mono hex">{part.hex}</span>}
        </li>
      ))}
    </ul>
  );
}
