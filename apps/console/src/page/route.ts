/** What the address says after `#`: at first the secret, and then the part of the page. */
import { signal } from "@preact/signals";
import type { Fields } from "../views.js";

const STORED_AS = "sealane-secret";

/** It is empty if the page has none that works. */
export const secret = signal(stored());
/** Such as `["data", "records"]`. */
export const route = signal<readonly string[]>([]);
/** What follows `?`: the tab, the filters and the open key. */
export const view = signal<Fields>({});

/** Undefined removes a field. The browser's back button undoes the change. */
export function changeView(fields: Fields): void {
  const pairs = Object.entries({ ...view.value, ...fields }).flatMap(([name, value]) =>
    value === undefined ? [] : [[name, value]],
  );
  const query = `${new URLSearchParams(pairs)}`;
  const address = linkTo(...route.value) + (query === "" ? "" : `?${query}`);
  if (address !== location.hash) history.pushState(null, "", address);
  readAddress();
}

export function linkTo(...parts: readonly string[]): string {
  return `#/${parts.map(encodeURIComponent).join("/")}`;
}

export function followAddress(): void {
  addEventListener("hashchange", readAddress);
  readAddress();
}

function readAddress(): void {
  const [, given] = /^#secret=([\w-]+)$/.exec(location.hash) ?? [];
  if (given !== undefined) {
    // A screenshot or a copied link must not show it.
    history.replaceState(null, "", linkTo());
    secret.value = given;
    try {
      // Only this port can read it, and it is worthless after the command has ended.
      localStorage.setItem(STORED_AS, given);
    } catch {
      // The page then needs the printed address after each reload.
    }
  }
  try {
    const [path = "", query] = location.hash.split("?");
    view.value = Object.fromEntries(new URLSearchParams(query));
    route.value = path.split("/").slice(1).map(decodeURIComponent);
  } catch {
    route.value = [];
  }
}

function stored(): string {
  try {
    return localStorage.getItem(STORED_AS) ?? "";
  } catch {
    return "";
  }
}
