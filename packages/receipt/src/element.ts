/** The element `<sealane-receipt>`. Importing this file registers it. */
import { ReceiptError } from "@sealane/ledger/receipt";
import { judge, type Verdict } from "./judge.js";
import { openLink, type Proof } from "./link.js";

const STYLE = `:host{display:block;overflow-wrap:anywhere}
*{margin:0;padding:0}
*+*{margin-top:.7em}
.title{font-size:1.5em;font-weight:600}
.good{color:light-dark(#0b6b6b,#56c5be)}
.bad{color:light-dark(#a52f27,#f08a7e)}
pre{font-family:ui-monospace,monospace;white-space:pre-wrap}`;

/**
 * Says in words what a receipt proves and who signed it, or which part of it is false. It checks
 * everything in the browser, and asks no service.
 *
 * - `src`: a link with the receipt in its fragment, or the address of a file with a receipt.
 * - `service`: the certificate (PEM) of the service that the page trusts. Without it, the element
 *   uses the key in the link, and asks the reader to compare its fingerprint.
 * @example
 * <sealane-receipt src="receipt.json" service="-----BEGIN CERTIFICATE-----…"></sealane-receipt>
 */
export class ReceiptElement extends HTMLElement {
  static readonly observedAttributes = ["src", "service"];
  readonly #root = this.attachShadow({ mode: "open" });
  #find: (() => Proof | Promise<Proof>) | undefined;
  /** Counts the checks, because an older one can end later. */
  #checks = 0;

  attributeChangedCallback(name: string, _: unknown, value: string | null): void {
    this.#checks++;
    this.#root.replaceChildren(); // the old result says nothing about the new receipt or service
    if (name === "src") {
      this.#find = value === null ? undefined : () => (value.includes("#") ? openLink(value.trim()) : load(value));
    }
    if (this.#find !== undefined) void this.show(this.#find);
  }

  /**
   * Checks a receipt and shows the result.
   * @param find - Gets the receipt. It may throw a `ReceiptError`, which the element shows.
   */
  async show(find: () => Proof | Promise<Proof>): Promise<Verdict> {
    this.#find = find;
    const check = ++this.#checks;
    const trusted = this.getAttribute("service") ?? undefined;
    const verdict = await judge(find, trusted);
    if (check === this.#checks) this.#render(verdict, trusted !== undefined);
    return verdict;
  }

  #render({ holds, title, parts, facts, claims }: Verdict, isTrusted: boolean): void {
    this.#root.replaceChildren();
    const add = (tag: string, text: string, name = "") => {
      const element = document.createElement(tag);
      element.className = name;
      element.textContent = text;
      this.#root.append(element);
    };
    add("p", title, `title ${holds ? "good" : "bad"}`);
    if (claims !== undefined) add("pre", claims);
    for (const part of parts) add("p", `${part.holds ? "✓" : "✗"} ${part.text}`, part.holds ? "" : "bad");
    if (facts !== undefined) {
      add("p", isTrusted ? "This page trusts this service:" : "Is this your service? Compare its fingerprint:");
      add("pre", facts.serviceId.replace(/.{8}/g, "$& "));
    }
    add("style", STYLE);
  }
}

async function load(url: string): Promise<Proof> {
  const answer = await fetch(url).catch(() => undefined);
  const content = answer?.ok === true ? await answer.arrayBuffer().catch(() => undefined) : undefined;
  if (content === undefined) throw new ReceiptError("malformed", "the receipt cannot be loaded");
  return { receipt: new Uint8Array(content) };
}

customElements.define("sealane-receipt", ReceiptElement);
