/** The script of the report. It checks the data that follows it, and shows the result. */
import { DATA_START, linesOf, readFirstLine, visibleText } from "@sealane/verify/parts";
import { errorMessage, utf8 } from "@sealane/wire";
import { create } from "../../create.js";
import { find } from "../find.js";
import {
  type Chosen,
  type Decision,
  decisionOf,
  failure,
  hasCarriedKeys,
  isFinal,
  NO_SIGNER,
  type Pass,
  passThrough,
  type Trusted,
} from "./decide.js";
import { showRows } from "./table.js";
import { wordsOf } from "./text.js";

/** No certificate or policy is that long, so the rest of a larger file need not be read. */
const CHOSEN_BYTES_MAX = 1024 * 1024;
/** The browser draws after about this much of the file. */
const BYTES_PER_TASK = 200_000;
/** A longer title would push the verdict out of sight. */
const STATED_CHARS_MAX = 200;
/** The margin of a printed page has room for this much of the title. */
const MARGIN_CHARS_MAX = 120;

const more = find("#more", HTMLDetailsElement);
const progress = find("#progress", HTMLProgressElement);
/** What the reader has chosen. */
const files: { certificate?: readonly File[]; policy?: readonly File[] | undefined } = {};
/** What the maker of the file calls it and themselves. */
let stated: { readonly title?: string | undefined; readonly issuer?: string | undefined } = {};
/** These count the checks and the passes through the file, so that a new one ends an old one. */
let checks = 0;
let passes = 0;
/** The newest pass, if it uses the certificate that the file carries. */
let carriedPass: { readonly policy: File | undefined; readonly pass: Promise<Pass> } | undefined;
/** Whether the reader wants to see the details. A bad verdict and a print show them anyway. */
let wantsDetails = false;

async function check(): Promise<void> {
  const number = ++checks;
  show({ title: "Checking…", fields: [], parts: [], signer: NO_SIGNER });
  progress.hidden = false;
  let decision: Decision;
  try {
    const pieces = dataPieces();
    const [policy, [first, ...others] = []] = [files.policy?.[0], files.certificate];
    const { serviceCertificate: carried, title, issuer, checkpoint, timeZone } = await readFirstLine(linesOf(pieces));
    stated = { title, issuer };
    const common = { carried, policy: await read(policy), hasCheckpoint: checkpoint !== undefined, timeZone };
    const decideWith = async (file: File | undefined): Promise<Decision> => {
      const trusted = { ...common, certificate: await read(file) };
      const begin = (given: Trusted): Promise<Pass> => {
        if (number !== checks) throw new Error("a newer check has begun");
        carriedPass = undefined;
        return passThrough(chunksOf(pieces, ++passes), given);
      };
      if (hasCarriedKeys(trusted)) {
        if (carriedPass === undefined || carriedPass.policy !== policy) carriedPass = { policy, pass: begin(common) };
        const pass = await carriedPass.pass;
        if (file === undefined || isFinal(pass)) return decisionOf(pass, trusted);
      }
      return decisionOf(await begin(trusted), trusted);
    };
    decision = await decideWith(first);
    for (const file of others) if (decision.needsOtherCertificate) decision = await decideWith(file);
  } catch (error) {
    decision = failure(errorMessage(error));
  }
  if (number === checks) show(decision);
}

async function read(file: File | undefined): Promise<Chosen | undefined> {
  return file && { name: file.name, content: new Uint8Array(await file.slice(0, CHOSEN_BYTES_MAX).arrayBuffer()) };
}

/** The file without its viewer. It ends early if a newer pass has begun. */
async function* chunksOf(pieces: readonly string[], number: number): AsyncGenerator<Uint8Array> {
  progress.max = pieces.reduce((sum, piece) => sum + piece.length, 1);
  progress.value = 0;
  yield utf8(`<!doctype html>\n${DATA_START}\n`);
  for (const piece of pieces) {
    const bytes = utf8(piece);
    for (let at = 0; at < bytes.length && number === passes; at += BYTES_PER_TASK) {
      const chunk = bytes.subarray(at, at + BYTES_PER_TASK);
      yield chunk;
      progress.value += chunk.length;
      await nextTask();
    }
  }
}

/** A browser may split the text into many nodes. Together they can be too long for one string. */
function dataPieces(): readonly string[] {
  // In SVG and MathML an element of this name does not reach to the end of the file.
  const data = [...document.querySelectorAll("plaintext")].find((element) => element instanceof HTMLElement);
  return [...(data?.childNodes ?? [])].map((node) => node.textContent ?? "");
}

function show(decision: Partial<Decision> & Pick<Decision, "title" | "fields" | "parts" | "signer">): void {
  const {
    tone = "",
    title,
    fields,
    parts,
    signer,
    serviceId = "",
    table,
    summary = "",
    steps = [],
    claim = "",
    witnesses = [],
  } = decision;
  showHead(decision);
  find("#claim", HTMLElement).replaceChildren(...wordsOf(claim));
  find("#cosigned", HTMLElement).replaceChildren(...witnesses.map((text) => create("p", "", ...wordsOf(text))));
  find("#choose-certificate", HTMLElement).classList.toggle("primary", tone === "open" && !files.certificate);
  find("#summary", HTMLElement).textContent = summary;
  find("#steps", HTMLElement).replaceChildren(...steps.map((step) => create("li", "", ...wordsOf(step))));
  const list = fields.flatMap(({ label, text }) => [create("dt", "", label), create("dd", "", ...wordsOf(text))]);
  const sentences = parts.map(({ sign, text }) => create("p", "part", create("span", "sign", sign), ...wordsOf(text)));
  progress.hidden = true;
  find("#verdict", HTMLElement).className = tone;
  foldDetails();
  find("#title", HTMLElement).replaceChildren(...wordsOf(title));
  find("#details", HTMLElement).replaceChildren(...(list.length > 0 ? [create("dl", "", ...list)] : []), ...sentences);
  find("#signer", HTMLElement).textContent = signer;
  const fingerprint = find("#fingerprint", HTMLElement);
  fingerprint.hidden = serviceId === "";
  fingerprint.textContent = serviceId;
  find("#witnesses", HTMLElement).textContent =
    files.policy === undefined
      ? "No witness has been checked. Choose your policy, a file that names the witnesses whom you trust, to see who has signed and when."
      : `Your policy ${visibleText(files.policy.name)} names the witnesses that must have signed.`;
  find("#forget-policy", HTMLButtonElement).hidden = files.policy === undefined;
  showRows(table);
}

function foldDetails(): void {
  more.open = wantsDetails || more.closest(".bad") !== null;
}

/** A file that proves nothing does not get to show its own words. */
function showHead({ subject, period = "", began = "" }: Partial<Decision>): void {
  const { title, issuer } = subject === undefined ? {} : stated;
  const name = title === undefined ? (subject ?? "Records of a Sealane ledger") : shortened(title);
  document.title = name;
  find("#name", HTMLElement).replaceChildren(...wordsOf(name));
  find("#period", HTMLElement).replaceChildren(...wordsOf(period));
  find("#began", HTMLElement).replaceChildren(...wordsOf(began));
  // Nobody has signed the title, so the signed subject stands beside it.
  find("#subject", HTMLElement).textContent = title === undefined ? "" : (subject ?? "");
  setMargin("--title", name.length > MARGIN_CHARS_MAX ? `${name.slice(0, MARGIN_CHARS_MAX)}…` : name);
  setMargin("--period", period);
  find("#issuer", HTMLElement).textContent = issuer === undefined ? "" : `Issued by ${shortened(issuer)}`;
  find("#unsigned", HTMLElement).hidden = (title ?? issuer) === undefined;
}

/** Sets a text that each printed page repeats. Every character is escaped, so none can be CSS. */
function setMargin(property: string, text: string): void {
  const escapes = [...text].map((character) => `\\${character.codePointAt(0)?.toString(16)}`);
  document.documentElement.style.setProperty(property, `"${escapes.join("")}"`);
}

function shortened(text: string): string {
  return visibleText(text.length > STATED_CHARS_MAX ? `${text.slice(0, STATED_CHARS_MAX)}…` : text);
}

/** Lets the browser draw. A timer would be slowed down in a tab that is not in front. */
function nextTask(): Promise<unknown> {
  const { port1, port2 } = new MessageChannel();
  return new Promise((resolve) => {
    port1.onmessage = resolve;
    port2.postMessage(undefined);
  }).finally(() => port1.close());
}

for (const name of ["certificate", "policy"] as const) {
  const chooser = find(`#${name}`, HTMLInputElement);
  find(`#choose-${name}`, HTMLButtonElement).addEventListener("click", () => chooser.click());
  chooser.addEventListener("change", () => {
    if (chooser.files?.[0] !== undefined) files[name] = [...chooser.files];
    chooser.value = ""; // so that the same file can be chosen again
    void check();
  });
}
find("#forget-policy", HTMLButtonElement).addEventListener("click", () => {
  files.policy = undefined;
  void check();
});
find("summary", HTMLElement).addEventListener("click", () => {
  wantsDetails = !more.open;
});
addEventListener("beforeprint", () => {
  more.open = true;
});
addEventListener("afterprint", foldDetails);
void check();
// This reveals the page (see audit.css), now that the check has removed any saved verdict.
customElements.define("no-verdict", class extends HTMLElement {});
