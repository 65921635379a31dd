/** Explains the words of a list, once for all its rows. */
import type { Stamp } from "../../views.js";

export function UnverifiedNote({ of }: { readonly of: readonly Stamp[] | undefined }) {
  if (!of?.some(({ caller }) => caller?.isUnverified)) return null;
  return (
    <p class="note">
      A caller is <span class="tag unverified">unverified</span> if the program gave the name, and the ledger saw no key
      or token of that person.
    </p>
  );
}

export function TransactionNote({ of }: { readonly of: readonly unknown[] | undefined }) {
  if (!of?.length) return null;
  return <p class="note">A transaction is one entry of the ledger. The number after its dot is its place there.</p>;
}
