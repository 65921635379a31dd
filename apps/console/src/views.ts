/**
 * What the page asks its server with `POST /api/<name>`, and what it gets. Both come from one
 * release, so these forms may change. Times are in ms since 1970.
 */

/** The body of every query. */
export type Fields = Readonly<Record<string, string | undefined>>;

/** A problem is a sentence that says what to do. Its status is 200 too, so browsers log nothing. */
export type Reply<T> = { readonly answer: T } | { readonly problem: string };

export interface Answers {
  readonly outline: Outline;
  readonly health: Health;
  readonly backup: Safeguard;
  readonly witnesses: Safeguard;
  readonly maps: Maps;
  /** Optionally takes `choose`, one of the `choices`. */
  readonly identity: Identity;
  /** Takes `map`, and optionally `prefix`, `index`, `at` and `next`. */
  readonly keys: Page<Entry>;
  /** Takes the fields of `keys`. */
  readonly csv: Download;
  /** Takes `map` and `key`, and optionally `next`. The newest change comes first. */
  readonly history: Page<Change>;
  /** Takes `map`, and optionally `prefix`, `caller`, `since`, `until` and `next`. */
  readonly changes: Page<Transaction>;
  /** May take `log` or `prefix`, `tag`, `caller`, `since`, `until` and `next`. Newest first. */
  readonly events: Page<Event | Restore>;
  /** Takes `map`, `key` and `at`. */
  readonly proof: Evidence;
  /** Takes `map`, and optionally `log` or `prefix`, `since` and `until`. */
  readonly audit: Evidence;
  /** Takes `file`, a proof or a report in base64. */
  readonly kept: Omit<Evidence, "fileName" | "content">;
  readonly governance: Governance;
  /** Optionally takes `next`. */
  readonly users: Page<User>;
  readonly endpoints: Endpoints;
  /** Takes `endpoint`, and optionally `path.<name>`, `query.<name>`, `headers` and `body`. */
  readonly call: Outcome;
}

export interface Page<T> {
  readonly items: readonly T[];
  /** The field `next` of the query for the following page. */
  readonly next: string | null;
}

/** It decides which sections the page has. */
export interface Outline {
  /** Whether the ledger is embedded. */
  readonly isFolder: boolean;
  readonly hasEvents: boolean;
  /** Only a folder says so. A service lists its users under Governance. */
  readonly hasUsers: boolean;
}

export type State = "good" | "warn" | "bad" | "unknown";

export interface Health {
  readonly state: State;
  readonly text: string;
  readonly detail: string;
  readonly nodes: readonly Node[];
  /** The last committed transaction, if a node says it. */
  readonly committed: string | null;
  readonly warnings: readonly string[];
  /** Only a folder has it. In a service, each node has its own. */
  readonly upkeep?: Upkeep;
}

/** What a node or a folder has last done for its files. */
interface Upkeep {
  readonly scrubbedMs: number | null;
  readonly repair: { readonly what: string; readonly atMs: number } | null;
}

export interface Node {
  readonly id: string;
  readonly address: string;
  readonly state: State;
  /** One or two words, such as "primary" or "down". */
  readonly role: string;
  readonly note: string | null;
  readonly committed: string | null;
  /** The node has every entry from this one on. Null if it has not said so. */
  readonly firstSeqno: number | null;
  readonly release: string | null;
  readonly uptimeMs: number | null;
  readonly upkeep?: Upkeep;
}

export interface Safeguard {
  readonly state: State;
  readonly text: string;
  readonly detail: string;
  readonly facts: readonly { readonly label: string; readonly time: number | null }[];
}

/** Bytes or text of users, in a form that cannot change the direction of other text. */
export interface Shown {
  readonly text: string;
  /** With `escaped`, the text is a JSON string. */
  readonly form: "text" | "escaped" | "hex" | "number" | "tuple";
  readonly isCut?: boolean;
}

export interface Key extends Shown {
  /** The bytes in base64, for the field `key`. */
  readonly id: string;
}

export interface Maps {
  readonly maps: readonly {
    readonly name: string;
    readonly label: string;
    readonly size: number;
    readonly isPublic: boolean;
    readonly indexes?: readonly string[];
  }[];
  /** How many private maps the caller may not see. */
  readonly hidden: number;
}

/** A value, as a list shows it. */
export interface Summary {
  readonly value: Shown;
  /** Only a JSON object has these. A nested one has a name such as `customer.email`. */
  readonly members?: readonly { readonly name: Shown; readonly value: Shown }[];
  /** How many members the list leaves out. */
  readonly moreMembers?: number;
}

export interface Entry extends Summary {
  readonly key: Key;
  readonly txId: string;
  readonly bytes: number;
}

export interface Stamp {
  readonly txId: string;
  /** Entries of releases before 0.3.0 have none. */
  readonly time: number | null;
  readonly caller: Caller | null;
}

export interface Caller extends Shown {
  /** Set if only the program has given this name. */
  readonly isUnverified?: true;
}

export interface Event extends Stamp, Summary {
  readonly key: Key;
  /** Its record was changed or removed later. The value is the one that was appended. */
  readonly isChanged?: true;
}

/** Events between its two times may be lost. */
export interface Restore {
  readonly txId: string;
  readonly from: number;
  readonly to: number;
}

export interface Change extends Stamp {
  readonly key: Shown;
  /** Null if the key was removed. */
  readonly value: Shown | null;
}

export interface Transaction extends Stamp {
  readonly changes: readonly ({ readonly key: Key } & (Summary | { readonly value: null }))[];
  /** How many more keys it has changed. */
  readonly more: number;
}

export interface Identity {
  /** The user whom the service recognizes. */
  readonly user: Shown | null;
  readonly roles: readonly Shown[];
  readonly isMember: boolean;
  /** The users whose credentials the console has. */
  readonly choices: readonly string[];
  readonly chosen: string | null;
}

export interface Download {
  readonly fileName: string;
  readonly content: string;
}

/** A proof or a report that the server has verified. */
export interface Evidence extends Download {
  readonly title: string;
  readonly isWhole: boolean;
  /** Whom the reader still has to trust (docs/auditor.md). */
  readonly level?: "unconfirmed" | "asserted" | "recorded" | "witnessed";
  readonly fields: readonly { readonly label: string; readonly text: string }[];
  readonly parts: readonly { readonly isLimit: boolean; readonly text: string }[];
}

export interface Governance {
  readonly ballots: readonly Ballot[];
  readonly members: readonly { readonly id: string; readonly name: Shown | null; readonly hasShare: boolean }[];
  /** How many members decide, and how many can recover the ledger. */
  readonly rules: readonly string[];
}

export interface Ballot {
  readonly id: string;
  readonly change: string;
  readonly effects: readonly string[];
  readonly votes: readonly { readonly memberId: string; readonly name: Shown | null; readonly signedAtMs: number }[];
  readonly missing: string;
}

export interface User {
  readonly id: Shown;
  readonly roles: readonly Shown[];
  readonly credentials: readonly { readonly type: string; readonly until: number | null }[];
}

export interface Endpoints {
  readonly application: string;
  readonly endpoints: readonly Endpoint[];
}

export interface Endpoint {
  readonly method: string;
  /** Such as `/records/{key}`. */
  readonly path: string;
  readonly needsCaller: boolean;
  readonly parameters: readonly Parameter[];
  /** Both are JSON. Null if the endpoint takes no body. */
  readonly body: { readonly example: string; readonly schema: string } | null;
}

export interface Parameter {
  readonly place: "path" | "query";
  readonly name: string;
  readonly isRequired: boolean;
  /** The type, or the allowed values. */
  readonly hint: string;
}

export interface Outcome {
  readonly isSuccess: boolean;
  readonly title: string;
  /** JSON after a success, and otherwise a sentence. */
  readonly body: Shown;
  readonly elapsedMs: number;
}
