/** Builds the page into dist/page, with the names that `src/server/page-file.ts` lists. */
import { defineConfig } from "vite";

export default defineConfig({
  root: "src/page",
  base: "/",
  oxc: { jsx: { runtime: "automatic", importSource: "preact" } },
  // The content security policy of the page forbids inline files.
  build: {
    outDir: "../../dist/page",
    emptyOutDir: true,
    assetsInlineLimit: 0,
    target: "es2023",
    cssTarget: "chrome123", // it has `light-dark()`
    modulePreload: false,
    reportCompressedSize: false,
    rolldownOptions: { output: { entryFileNames: "console.js", assetFileNames: "console.[ext]" } },
  },
  logLevel: "warn",
});
