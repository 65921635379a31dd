/** Copies a text, and says so for a moment. */
import { useSignal } from "@preact/signals";

const SAID_FOR_MS = 1_500;

export function CopyButton({ text }: { readonly text: string }) {
  const label = useSignal("Copy");
  const copy = async () => {
    label.value = await navigator.clipboard.writeText(text).then(
      () => "Copied",
      () => "Not allowed",
    );
    setTimeout(() => (label.value = "Copy"), SAID_FOR_MS);
  };
  return (
    <button type="button" onClick={() => void copy()}>
      <span aria-live="polite">{label.value}</span>
    </button>
  );
}
