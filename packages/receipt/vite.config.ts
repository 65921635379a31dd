/**
 * Builds three files that work alone: the element as `sealane-receipt.js`, the page `receipt.html`,
 * and `audit.html`, with which every report begins. `viewer.js` exports its text.
 */
import { createHash } from "node:crypto";
import { defineConfig, type Plugin } from "vite";

/** Puts script and style into the page, because browsers load no module from `file:` addresses. */
function inline(name: string): Plugin {
  return {
    name: "inline",
    enforce: "post",
    generateBundle(_options, bundle) {
      const page = bundle[name];
      const script = Object.values(bundle).find((file) => file.type === "chunk");
      const sheet = Object.values(bundle).find(({ fileName }) => fileName.endsWith(".css"));
      if (page?.type !== "asset" || sheet?.type !== "asset" || script === undefined)
        throw new Error("expected a page, its style and its script");
      const style = String(sheet.source).trim();
      // Minified code has line ends only in its template literals. None may leave a blank line.
      const dense = script.code.trim().replace(/\n(?=\s*\n)/g, "\\n");
      const code = asciiOf(dense.replace(/<(?=\/script|!--)/gi, "\\x3c"));
      const html = String(page.source)
        .replace(/<script.*<\/script>/, "")
        .replace(/<link rel="stylesheet".*>/, "")
        .replace("</title>", () => `</title><style>${style}</style>`)
        .replace("STYLE_HASH", hashOf(style))
        .replace("SCRIPT_HASH", hashOf(code));
      const start = html.slice(0, html.lastIndexOf("</body>")).replace(/\n\s*\n/g, "\n");
      // The data follows the auditor's page, and the reader of the file skips blank lines.
      const isOpen = name === "audit.html";
      page.source = `${start}<script type="module">${code}</script>${isOpen ? "" : "</body></html>\n"}`;
      if (isOpen && /\n\s*\n|[^\n -~]/.test(page.source)) throw new Error("expected ASCII without blank lines");
      const source = `export const VIEWER = ${JSON.stringify(page.source)};\n`;
      if (isOpen) this.emitFile({ type: "asset", fileName: "viewer.js", source });
      delete bundle[script.fileName];
      delete bundle[sheet.fileName];
    },
  };
}

/** A file in ASCII survives programs that guess its encoding. */
function asciiOf(code: string): string {
  return code.replace(/[^\n -~]/g, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

function hashOf(text: string): string {
  return `sha256-${createHash("sha256").update(text).digest("base64")}`;
}

export default defineConfig(({ mode }) => {
  const page = mode === "production" ? undefined : `${mode}.html`;
  return {
    root: "src/page",
    resolve: { conditions: ["source"] },
    plugins: page === undefined ? [] : [inline(page)],
    build: {
      outDir: "../../dist",
      emptyOutDir: false,
      target: "es2023",
      cssTarget: "chrome123", // it has `light-dark()`
      modulePreload: false,
      reportCompressedSize: false,
      rolldownOptions: {
        input: page === undefined ? "src/index.ts" : `src/page/${page}`,
        preserveEntrySignatures: "strict",
        output: { entryFileNames: "sealane-receipt.js", comments: false },
      },
    },
    logLevel: "warn",
  };
});
