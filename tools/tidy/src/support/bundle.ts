/** Bundles code for web pages, from the sources of the packages. */
import { build } from "vite";

/**
 * @param code - An ECMAScript module. It can import what the package in `folder` can import, and
 * that package itself.
 * @returns one ECMAScript module.
 */
export async function bundleForWeb(code: string, folder: string): Promise<string> {
  const entry = `${folder}/bundled.js`;
  const output = await build({
    root: folder,
    configFile: false,
    logLevel: "error",
    resolve: { conditions: ["source", "browser"] },
    plugins: [
      {
        name: "code-without-a-file",
        resolveId: (id) => (id === entry ? id : undefined),
        load: (id) => (id === entry ? code : undefined),
      },
    ],
    build: {
      write: false,
      target: "es2023",
      modulePreload: false,
      rolldownOptions: { input: entry, preserveEntrySignatures: "strict" },
    },
  });
  const [result] = [output].flat();
  if (result === undefined || !("output" in result)) throw new Error("a build, not a watcher");
  const chunks = result.output.flatMap((file) => (file.type === "chunk" ? [file.code] : []));
  if (chunks.length !== 1) throw new Error(`one file, not ${chunks.length}`);
  return chunks.join("");
}
