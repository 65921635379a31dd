/** Turns the built checkout of a release into two files that need nothing but Node. */
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { build, type Plugin } from "vite";

/** Writes `command.mjs` and `library.mjs` to a folder. */
export async function bundle(checkout: string, folder: string): Promise<void> {
  const library = join(checkout, "library.js");
  const libraryCode = ["client", "kv", "node"]
    .map((name) => `export * as ${name} from ${JSON.stringify(join(checkout, "packages", name, "dist/index.js"))};`)
    .join("");
  const withoutFile: Plugin = {
    name: "library-without-a-file",
    enforce: "pre",
    resolveId: (id) => (id === library ? id : undefined),
    load: (id) => (id === library ? libraryCode : undefined),
  };
  for (const [name, input] of Object.entries({ command: join(checkout, "apps/cli/dist/main.js"), library })) {
    await build({
      root: checkout,
      configFile: false,
      logLevel: "warn",
      plugins: [withoutFile, withManifest],
      ssr: { noExternal: true },
      build: {
        ssr: true,
        outDir: folder,
        emptyOutDir: false,
        minify: true,
        target: "node20",
        rolldownOptions: { input, output: { codeSplitting: false, entryFileNames: `${name}.mjs` } },
      },
    });
  }
}

const MANIFEST = /readFileSync\(new URL\("([^"]+package\.json)", import\.meta\.url\), "utf8"\)/g;

/** Programs read their version from a file that the bundle does not have. */
const withManifest: Plugin = {
  name: "with-manifest",
  enforce: "pre",
  transform: (code, id) =>
    code.replace(MANIFEST, (_, path: string) => {
      const { version } = JSON.parse(readFileSync(join(dirname(id), path), "utf8"));
      return JSON.stringify(JSON.stringify({ version }));
    }),
};
