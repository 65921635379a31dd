/** Bundles code for web pages, from the sources of the packages. */
import { build } from "vite";

/**
 * @param code - An ECMAScript module. It can import what the package in `folder` can import, and
 * that package itself.
 * @returns one ECMAScript module.
 */
export async function bundleForWeb(code: string, folder: string): Promise<string> {
  return (await bundlePage(code, folder, { codeSplitting: false })).first.join("");
}

/** @returns The files that a page with this code loads at once, and those that it loads later. */
export async function bundlePage(
  code: string,
  folder: string,
  output = { codeSplitting: true },
): Promise<{ first: string[]; later: string[] }> {
  const entry = `${folder}/bundled.js`;
  const built = await build({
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
      rolldownOptions: { input: entry, preserveEntrySignatures: "strict", output },
    },
  });
  const [result] = [built].flat();
  if (result === undefined || !("output" in result)) throw new Error("a build, not a watcher");
  const chunks = result.output.filter((file) => file.type === "chunk");
  const first = new Set(chunks.filter(({ isEntry }) => isEntry));
  for (const { imports } of first) for (const chunk of chunks) if (imports.includes(chunk.fileName)) first.add(chunk);
  return {
    first: [...first].map((chunk) => chunk.code),
    later: chunks.filter((chunk) => !first.has(chunk)).map((chunk) => chunk.code),
  };
}
