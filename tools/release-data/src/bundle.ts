/** Turns the built checkout of a release into a few files that need nothing but Node. */
import { copyFileSync, existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { build, type Plugin } from "vite";

/** The file of each part of `Library`, below `packages`. An early release lacks some. */
const LIBRARY = {
  client: "client/dist/index.js",
  kv: "kv/dist/index.js",
  node: "node/dist/index.js",
  audit: "audit/dist/index.js",
  auditApp: "audit/dist/app.js",
  embedded: "embedded/dist/index.js",
};

/** What a program needs for a channel. It is kept from release 0.4.0 on. */
const CHANNEL = { channel: "channel/dist/index.js", tcp: "channel/dist/tcp.js", native: "crypto/dist/native.js" };

/** Writes `command.mjs`, `library.mjs` and the viewer of reports to a folder. */
export function bundle(checkout: string, folder: string): Promise<void> {
  return bundleWith(checkout, folder, LIBRARY, { command: join(checkout, "apps/cli/dist/main.js") });
}

/** Writes a `library.mjs` with the channel to a folder. */
export function bundleChannel(checkout: string, folder: string): Promise<void> {
  return bundleWith(checkout, folder, CHANNEL, {});
}

type Files = Readonly<Record<string, string>>;

async function bundleWith(checkout: string, folder: string, parts: Files, programs: Files): Promise<void> {
  const library = join(checkout, "library.js");
  const libraryCode = Object.entries(parts)
    .map(([name, file]) => ({ name, file: join(checkout, "packages", file) }))
    .filter(({ file }) => existsSync(file))
    .map(({ name, file }) => `export * as ${name} from ${JSON.stringify(file)};`)
    .join("");
  const withoutFile: Plugin = {
    name: "library-without-a-file",
    enforce: "pre",
    resolveId: (id) => (id === library ? id : undefined),
    load: (id) => (id === library ? libraryCode : undefined),
  };
  for (const [name, input] of Object.entries({ ...programs, library })) {
    await build({
      root: checkout,
      configFile: false,
      logLevel: "warn",
      plugins: [withoutFile, withManifest, withViewer(folder)],
      ssr: { noExternal: true },
      build: {
        ssr: true,
        outDir: folder,
        emptyOutDir: false,
        minify: true,
        target: "node26",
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

const VIEWER = /new URL\("([^"]+\/audit\.html)", import\.meta\.url\)/g;

/** Programs copy a built page into each report. The bundles find it beside themselves. */
function withViewer(folder: string): Plugin {
  return {
    name: "with-viewer",
    enforce: "pre",
    transform: (code, id) =>
      code.replace(VIEWER, (_, path: string) => {
        copyFileSync(join(dirname(id), path), join(folder, "audit.html"));
        return 'new URL("audit.html", import.meta.url)';
      }),
  };
}
