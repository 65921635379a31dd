/**
 * The operations on registers. Each key has a register with a version number that counts its
 * writes. Every answer contains the version, so the next answer shows a lost or repeated write.
 */
import type { TxId } from "@sealane/wire";
import type { Model } from "../history/linearizability.js";

export type RegisterInput =
  | { readonly type: "put"; readonly key: string; readonly value: string }
  /** Writes `value` if the register holds `expected`. Null means that the register is empty. */
  | { readonly type: "put-if"; readonly key: string; readonly expected: string | null; readonly value: string }
  /** Empties the register. */
  | { readonly type: "delete"; readonly key: string }
  | { readonly type: "get"; readonly key: string; readonly level: ReadLevel };

/**
 * `latest` reads are linearizable: they see everything that was committed before they started.
 * `committed` reads are serializable: they see a committed state of the node, which may be old.
 */
export type ReadLevel = "committed" | "latest";

export interface RegisterOutput {
  /** The value before the operation; null for an empty register. */
  readonly found: string | null;
  /** The number of writes to the register, including this operation. */
  readonly version: number;
  readonly txId: TxId | undefined;
}

export interface Register {
  readonly value: string | null;
  readonly version: number;
}

/**
 * How one register behaves if operations run one by one. Reads of level `committed` may differ.
 */
export const registerModel: Model<Register, RegisterInput, RegisterOutput> = {
  initial: { value: null, version: 0 },
  step(state, input, output) {
    if (output !== undefined && output.found !== state.value) return undefined;
    const after = afterwards(state, input);
    return output === undefined || output.version === after.version ? after : undefined;
  },
  textOf: ({ value, version }) => `${version} ${value}`,
  keyOf: ({ key }) => key,
};

function afterwards(state: Register, input: RegisterInput): Register {
  if (!writes(input, { found: state.value })) return state;
  return { value: input.type === "put" || input.type === "put-if" ? input.value : null, version: state.version + 1 };
}

/** Whether an operation changes the register, given the value before it. */
export function writes(input: RegisterInput, { found }: Pick<RegisterOutput, "found">): boolean {
  switch (input.type) {
    case "put":
      return true;
    case "put-if":
      return input.expected === found;
    case "delete":
      return found !== null;
    case "get":
      return false;
    default:
      return input satisfies never;
  }
}
