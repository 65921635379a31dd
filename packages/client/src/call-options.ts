/** The options of every call. */
export interface CallOptions {
  /** Ends the call with the error `aborted`. The service may still execute the request. */
  readonly signal?: AbortSignal | undefined;
  /** Replaces the client's timeout for this call. */
  readonly timeoutMs?: number | undefined;
  /** Names the caller of this call. It needs a folder or a setting. The name is unverified. */
  readonly as?: NamedCaller | undefined;
}

/** A name, or a name with the roles that the rules of the application see. */
export type NamedCaller = string | { readonly id: string; readonly roles?: readonly string[] | undefined };

/** Leaves out all other options, for a call that is a part of another one. */
export function callOptionsOf({ signal, timeoutMs, as }: CallOptions): CallOptions {
  return { signal, timeoutMs, as };
}
