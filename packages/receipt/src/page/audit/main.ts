/** The script of the auditor's file. It checks the data that follows it, and shows the result. */
import { nobleVerifier } from "@sealane/crypto/verifier";
import { suiteCrypto, type Valid, verify } from "@sealane/verify";
import { DATA_START, linesOf, readCertificate } from "@sealane/verify/parts";
import { errorCode, errorMessage, safeText, utf8 } from "@sealane/wire";
import { create } from "../../create.js";
import { find } from "../find.js";
import { type Row, rowOf } from "./rows.js";
import { showRows } from "./table.js";

/** Web Crypto needs a promise for each hash, which takes longer than the hash. */
const crypto = suiteCrypto(nobleVerifier);
/** No certificate is that long, so the rest of a larger file need not be read. */
const CERTIFICATE_BYTES_MAX = 1024 * 1024;
/** The browser draws after about this much of the file. */
const BYTES_PER_TASK = 200_000;

const progress = find("#progress", HTMLProgressElement);
const chooser = find("#certificate", HTMLInputElement);
/** Counts the checks, so that a newer one ends an older one. */
let checks = 0;

/** @param own - The certificate that the reader has chosen. */
async function check(own?: File): Promise<void> {
  const number = ++checks;
  showRows(undefined);
  showVerdict("", "Checking…", []);
  showSigner("Anybody can start a service and make such a file.");
  progress.hidden = false;
  try {
    const pieces = dataPieces();
    const carried = await readCertificate(linesOf(pieces));
    const chosen = own && new Uint8Array(await own.slice(0, CERTIFICATE_BYTES_MAX).arrayBuffer());
    const rows: Row[] = [];
    const verdict = await verify(chunksOf(pieces, number), {
      crypto,
      serviceCertificate: chosen ?? carried,
      kinds: ["audit-file"],
      onRows: (changes) => {
        for (const change of changes) rows.push(rowOf(change));
      },
    });
    if (number !== checks) return;
    if (verdict.error !== undefined) return showFailure(verdict.error, own);
    showFacts(verdict, own);
    showRows(rows);
  } catch (error) {
    if (number === checks) showFailure(error, own);
  }
}

/** The file without its viewer. It ends early if a newer check has begun. */
async function* chunksOf(pieces: readonly string[], number: number): AsyncGenerator<Uint8Array> {
  progress.max = pieces.reduce((sum, piece) => sum + piece.length, 1);
  progress.value = 0;
  yield utf8(`<!doctype html>\n${DATA_START}\n`);
  for (const piece of pieces) {
    const bytes = utf8(piece);
    for (let at = 0; at < bytes.length && number === checks; at += BYTES_PER_TASK) {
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

function showFacts({ result, title, fields, parts, facts }: Valid<"audit-file">, own: File | undefined): void {
  const list = fields.flatMap(({ label, text }) => [create("dt", "", label), create("dd", "", text)]);
  const sentences = parts.map(({ isLimit, text }) => part(isLimit ? "!" : "✓", text));
  const tone = facts.events?.missing ? "bad" : "open";
  showVerdict(result === "proven" ? "good" : tone, title, [create("dl", "", ...list), ...sentences]);
  showSigner(
    own === undefined
      ? "The file brought its own certificate, and anybody can make one. The result counts only if this is the fingerprint of your service. Compare it, or choose your own certificate."
      : `The service of your certificate ${safeText(own.name)} ${facts.isUnsigned ? "vouches for its root" : "signed it"}. This is the fingerprint of its key:`,
    facts.serviceId,
  );
}

function showFailure(error: unknown, own: File | undefined): void {
  const message = safeText(errorMessage(error));
  const details = [part("✗", `${message.replace(/^./, (first) => first.toUpperCase())}.`)];
  const code = own && errorCode(error);
  if (code === "other-service" || code === "not-endorsed")
    details.push(
      create(
        "p",
        "",
        "If the service has changed its key, choose the certificate that it had then, or check the file with `sealane proof verify --with`.",
      ),
    );
  showVerdict(
    "bad",
    code === "bad-service-certificate" ? "The file was not checked" : "This file proves nothing",
    details,
  );
}

function showVerdict(tone: "" | "good" | "open" | "bad", title: string, details: readonly Node[]): void {
  progress.hidden = true;
  find("#verdict", HTMLElement).className = tone;
  find("#title", HTMLElement).textContent = title;
  find("#details", HTMLElement).replaceChildren(...details);
}

function showSigner(text: string, serviceId = ""): void {
  find("#signer", HTMLElement).textContent = text;
  const fingerprint = find("#fingerprint", HTMLElement);
  fingerprint.hidden = serviceId === "";
  fingerprint.textContent = serviceId.replace(/.{8}(?!$)/g, "$& ");
}

function part(sign: string, text: string): HTMLElement {
  return create("p", "part", create("span", "", sign), text);
}

/** Lets the browser draw. A timer would be slowed down in a tab that is not in front. */
function nextTask(): Promise<unknown> {
  const { port1, port2 } = new MessageChannel();
  return new Promise((resolve) => {
    port1.onmessage = resolve;
    port2.postMessage(undefined);
  }).finally(() => port1.close());
}

find("#choose", HTMLButtonElement).addEventListener("click", () => chooser.click());
chooser.addEventListener("change", () => {
  const [file] = chooser.files ?? [];
  chooser.value = ""; // so that the same file can be chosen again
  if (file !== undefined) void check(file);
});
void check();
