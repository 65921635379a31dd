/** Makes a site from all Markdown files of the repository. It needs no network, neither here nor later. */
import { cp, mkdir } from "node:fs/promises";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { defineConfig } from "vitepress";
import { pageOf, ROOT, siteLink } from "./pages.js";
import { sidebar } from "./sidebar.js";
import { FRAME_STYLE, frameFor, SIMULATOR } from "./simulations.js";

/** Files that pages link to, and that are no pages themselves. */
const sources = new Set<string>();

/** Code is wider than the column of text. Drawings have no language, and keep their lines. */
const WRAPPED_CODE =
  '@media (min-width: 768px) { .vp-doc div[class*="language-"]:not(.language-text, .language-) pre code { width: auto; white-space: pre-wrap; overflow-wrap: anywhere } }';

const vitepress = fileURLToPath(import.meta.resolve("vitepress"));

export default defineConfig({
  title: "Sealane",
  description: "A replicated ledger that anybody can check, as a TypeScript toolkit.",
  srcDir: ROOT,
  srcExclude: ["**/node_modules/**", "packages/*/test/**"],
  rewrites: pageOf,
  cleanUrls: false,
  head: [
    ["link", { rel: "icon", href: "data:," }],
    ["style", {}, FRAME_STYLE],
    ["style", {}, WRAPPED_CODE],
  ],
  themeConfig: {
    sidebar: sidebar(),
    outline: [2, 3],
    search: { provider: "local" },
    nav: [
      { text: "Applications", link: "/applications" },
      { text: "Operations", link: "/operations" },
      { text: "Reference", link: "/reference/" },
    ],
  },
  markdown: {
    // As on GitHub, so that links to headings work in both places.
    anchor: {
      slugify: (heading) =>
        heading
          .toLowerCase()
          .replace(/[^\p{L}\p{N}\s_-]/gu, "")
          .trim()
          .replace(/\s/g, "-"),
    },
    config(markdown) {
      const { fence } = markdown.renderer.rules;
      markdown.renderer.rules.fence = (tokens, index, ...rest) =>
        `${fence?.(tokens, index, ...rest)}${frameFor(tokens[index]?.content ?? "")}`;
      markdown.core.ruler.push("links of the repository", ({ tokens, env }) => {
        for (const token of tokens.flatMap(({ children }) => children ?? [])) {
          const href = token.type === "link_open" ? token.attrGet("href") : null;
          if (href === null) continue;
          const { url, source } = siteLink(href, env.realPath ?? env.path);
          token.attrSet("href", url);
          if (source !== undefined) sources.add(source);
        }
      });
    },
  },
  vite: {
    plugins: [
      {
        name: "vue for pages outside this package",
        enforce: "pre",
        resolveId(id, importer, options) {
          if (!/^vue(\/|$)/.test(id) || !importer?.endsWith(".md")) return null;
          return this.resolve(id, vitepress, { ...options, skipSelf: true });
        },
      },
    ],
  },
  async buildEnd({ outDir }) {
    await cp(fileURLToPath(import.meta.resolve("@sealane/sim/simulator.html")), join(outDir, SIMULATOR));
    for (const source of sources) {
      const copy = join(outDir, "source", `${source}.txt`);
      await mkdir(dirname(copy), { recursive: true });
      await cp(join(ROOT, source), copy);
    }
  },
});
