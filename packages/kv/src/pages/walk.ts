/**
 * Goes through the pages of a tree without the cache, so that a long walk displaces nothing there.
 * The version must stay while a walk runs. All functions may throw `LostPageError`.
 */
import type { TxId } from "@sealane/wire";
import { childAt, countOf, keyAt, levelOf, txIdAt, valueAt, valueBytesAt, valuePageAt } from "./page.js";
import type { PageRef } from "./page-file.js";
import type { Pages } from "./pages.js";

/** Its bytes stay valid. */
export interface WalkedEntry {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  readonly txId: TxId;
}

/** All entries, in the order of their keys. */
export function* entriesIn(pages: Pages, root: PageRef): Generator<WalkedEntry, void, undefined> {
  for (const leaf of leavesIn(pages, root))
    for (let index = 0; index < countOf(leaf); index++) yield entryIn(pages, leaf, index);
}

/** @param choose - Returns a random number below its argument. The tree must not be empty. */
export function anyEntryIn(pages: Pages, root: PageRef, choose: (count: number) => number): WalkedEntry {
  let page = pages.at(root).bytes;
  while (levelOf(page) > 0) page = pages.at(childAt(page, choose(countOf(page)))).bytes;
  return entryIn(pages, page.slice(), choose(countOf(page)));
}

/** Drops all pages of a tree that has no long values. It yields after each inner page. */
export function* dropTree(pages: Pages, root: PageRef): Generator<undefined, void, undefined> {
  const page = pages.copyOf(root);
  for (let index = 0; index < countOf(page) && levelOf(page) > 0; index++) {
    if (levelOf(page) === 1) pages.drop(childAt(page, index).slot);
    else yield* dropTree(pages, childAt(page, index));
  }
  pages.drop(root.slot);
  yield;
}

function* leavesIn(pages: Pages, root: PageRef): Generator<Uint8Array, void, undefined> {
  const page = pages.copyOf(root);
  if (levelOf(page) === 0) yield page;
  else for (let index = 0; index < countOf(page); index++) yield* leavesIn(pages, childAt(page, index));
}

function entryIn(pages: Pages, leaf: Uint8Array, index: number): WalkedEntry {
  const apart = valuePageAt(leaf, index);
  const value = apart === undefined ? valueAt(leaf, index) : pages.copyOf(apart, valueBytesAt(leaf, index));
  return { key: keyAt(leaf, index), value, txId: txIdAt(leaf, index) };
}
