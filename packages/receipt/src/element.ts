/** The element `<sealane-receipt>`. Importing this file registers it. */
import { ReceiptError } from "@sealane/verify";
import { PROOF_BYTES_MAX, visibleText } from "@sealane/verify/parts";
import { create } from "./create.js";
import { judge } from "./judge.js";
import { openLink, type Proof } from "./link.js";
import type { Verdict } from "./verdict.js";

const STYLE = `:host{display:block;overflow-wrap:anywhere}
:host(:defined)>div{display:block}
:host(:not(:defined))::before{content:"This page was saved, so it shows no verdict. Check the original file again."}
*{margin:0;padding:0}
*+*{margin-top:.7em}
.title{font-size:1.5em;font-weight:600}
.good{color:light-dark(#0b6b6b,#56c5be)}
.asserted{color:light-dark(#3d5280,#a9bce6)}
.open{color:light-dark(#7d5200,#e6b455)}
.bad{color:light-dark(#a52f27,#f08a7e)}
dl{display:grid;grid-template-columns:fit-content(35%) minmax(0,1fr);gap:.2em 1em;align-items:baseline}
dt,dd{margin:0;font-size:.875em}
dt{overflow-wrap:normal}
dd{overflow:hidden}
dd,pre{font-family:ui-monospace,monospace;white-space:pre-wrap}`;

/**
 * Says in words what a proof or a receipt shows and who signed it, or which part of it is false. It
 * checks everything in the browser, and asks no service.
 *
 * - `src`: a link with the proof or receipt in its fragment, or the address of its file.
 * - `service`: the certificate (PEM) of the service that the page trusts. Without it, the element
 *   uses the key in the link, and says that anybody could have made it.
 * - `policy`: the text of a policy. Its witnesses must have signed the checkpoint in the proof.
 * @example
 * <sealane-receipt src="receipt.json" service="-----BEGIN CERTIFICATE-----…"></sealane-receipt>
 */
export class ReceiptElement extends HTMLElement {
  static readonly observedAttributes = ["src", "service", "policy"];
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
   * Checks a proof or a receipt, and shows the result.
   * @param find - Gets the receipt. It may throw a `ReceiptError`, which the element shows.
   */
  async show(find: () => Proof | Promise<Proof>): Promise<Verdict> {
    this.#find = find;
    const check = ++this.#checks;
    const trusted = this.getAttribute("service") ?? undefined;
    const verdict = await judge(find, trusted, this.getAttribute("policy") ?? undefined);
    if (check === this.#checks) this.#render(verdict, trusted !== undefined);
    return verdict;
  }

  #render({ tone, title, fields, parts, facts, proof, claims }: Verdict, isTrusted: boolean): void {
    const shown: HTMLElement[] = [create("p", `title ${tone}`, title)];
    const list = fields?.flatMap(({ label, text }) => [create("dt", "", label), create("dd", "", text)]);
    if (list !== undefined) shown.push(create("dl", "", ...list));
    if (claims !== undefined) shown.push(create("pre", "", claims.split("\n").map(visibleText).join("\n")));
    for (const { holds: isTrue, isLimit, text } of parts) {
      const sign = isLimit === true ? "!" : "✓";
      shown.push(isTrue ? create("p", "", `${sign} ${text}`) : create("p", "bad", `✗ ${text}`));
    }
    const serviceId = (facts ?? proof)?.serviceId;
    if (serviceId !== undefined) {
      const question = isTrusted
        ? "This page trusts this service. This is the fingerprint of the service's key:"
        : "Is this your service? Compare the fingerprint of the service's key:";
      shown.push(create("p", "", question), create("pre", "", serviceId));
    }
    // Only the style reveals it, and only while this script runs. So a saved page has no verdict.
    this.#root.replaceChildren(Object.assign(create("div", "", ...shown), { hidden: true }));
    // A strict Content-Security-Policy forbids a style element. Older browsers have nothing else.
    if (Reflect.has(this.#root, "adoptedStyleSheets")) {
      const sheet = new CSSStyleSheet();
      sheet.replaceSync(STYLE);
      this.#root.adoptedStyleSheets = [sheet];
    } else this.#root.append(create("style", "", STYLE));
  }
}

async function load(url: string): Promise<Proof> {
  const answer = await fetch(url).catch(() => undefined);
  const content = answer?.ok === true ? await bounded(answer).catch(() => undefined) : undefined;
  if (content === undefined) throw new ReceiptError("malformed", "the receipt cannot be loaded");
  if (content.byteLength > PROOF_BYTES_MAX) throw new ReceiptError("too-large", "the receipt has more than 64 MiB");
  return { receipt: new Uint8Array(content) };
}

/** Reads a body, but stops as soon as it is longer than any proof. */
function bounded({ body }: Response): Promise<ArrayBuffer> {
  let bytes = 0;
  const counter = new TransformStream<Uint8Array, Uint8Array>({
    transform(chunk, controller) {
      controller.enqueue(chunk);
      bytes += chunk.length;
      if (bytes > PROOF_BYTES_MAX) controller.terminate();
    },
  });
  return new Response(body?.pipeThrough(counter)).arrayBuffer();
}

customElements.define("sealane-receipt", ReceiptElement);
