/** In 0.1.0, the field `isSignature` of an entry had the name `signature`. */
export function isSignature(entry: { readonly isSignature?: boolean }): boolean {
  return entry.isSignature ?? Reflect.get(entry, "signature") === true;
}
