/** Knows which codecs are the built-in ones, and notes those that a transaction uses. */
import type { CodecForm, CodecRecord } from "@sealane/wire";

export interface Encoder {
  encode(value: never): Uint8Array;
}

interface Coder extends Encoder {
  decode(bytes: Uint8Array): unknown;
}

/** By `encode`, so that a copy of a codec keeps its form only if it writes the same bytes. */
const forms = new WeakMap<object, CodecForm>();

/** By each function of a built-in codec: the functions and options that a program has given it. */
const givens = new WeakMap<object, readonly unknown[]>();

export function withForm<C extends Coder>(form: CodecForm, codec: C, given: readonly unknown[] = []): C {
  forms.set(codec.encode, form);
  givens.set(codec.encode, given).set(codec.decode, given);
  return codec;
}

/** The functions and options of a program that decide what a codec does, such as its schema. */
export function givenTo({ encode, decode }: Coder): unknown[] {
  return [...new Set([encode, decode].flatMap((each) => givens.get(each) ?? each))];
}

/** Names a built-in codec, as proofs do. @returns undefined for a codec of your own. */
export function formOf(codec: Encoder): CodecForm | undefined {
  return forms.get(codec.encode);
}

/** The codecs with which a transaction has changed one map. */
export class UsedForms implements CodecRecord {
  key: CodecForm | undefined;
  value: CodecForm | undefined;
  removed: CodecForm | undefined;
  hasWrites = false;
  /** Whether a codec of the application's own has written a key, or several codecs have. */
  hasOwnKeys = false;
  #hasRemoves = false;

  /** @param codecs - Undefined for a write of bytes. */
  handlePut(codecs: { readonly key: Encoder; readonly value: Encoder } | undefined): void {
    const key = codecs && formOf(codecs.key);
    const value = codecs && formOf(codecs.value);
    this.hasOwnKeys ||= codecs !== undefined && common(this.key ?? key, key) === undefined;
    this.key = this.hasWrites ? common(this.key, key) : key;
    this.value = this.hasWrites ? common(this.value, value) : value;
    this.hasWrites = true;
  }

  handleRemove(key: CodecForm | undefined): void {
    this.removed = this.#hasRemoves ? common(this.removed, key) : key;
    this.#hasRemoves = true;
  }
}

function common(a: CodecForm | undefined, b: CodecForm | undefined): CodecForm | undefined {
  return a === b || JSON.stringify(a) === JSON.stringify(b) ? a : undefined;
}
