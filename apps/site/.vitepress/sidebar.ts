/** The list of pages beside each page. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { DefaultTheme } from "vitepress";
import { pageOf, ROOT } from "./pages.js";

export function sidebar(): DefaultTheme.SidebarItem[] {
  const group = (text: string, files: readonly string[], collapsed = true) => ({
    text,
    collapsed,
    items: files.map((file) => ({ text: titleOf(file), link: `/${pageOf(file).replace(/(index)?\.md$/, "")}` })),
  });
  const docs = (...names: readonly string[]) => names.map((name) => `docs/${name}.md`);
  return [
    group("Start", ["README.md", ...docs("start", "install", "tutorial", "concepts", "ccf", "comparisons")], false),
    group("Audit log", docs("embedded", "deploying", "personal-data", "audit-log", "retention"), false),
    group("Build", docs("applications", "console"), false),
    group(
      "Operate",
      docs("operations", "backup", "planned-changes", "troubleshooting", "disasters", "upgrading", "attestation"),
      false,
    ),
    group("Prove", docs("auditor", "witnesses"), false),
    group("Understand", docs("guarantees", "threat-model", "performance", "architecture", "design"), false),
    group("Reference", [...pagesIn("docs/reference"), "bench/RESULTS.md", "apps/site/reference/README.md"]),
    group("Examples", readmesIn("examples")),
    group("Packages", [...readmesIn("packages"), "apps/cli/README.md"]),
    group("Project", ["CONTRIBUTING.md", ...docs("testing"), "SECURITY.md", "CHANGELOG.md"]),
    group("Specifications", pagesIn("docs/spec")),
  ];
}

function pagesIn(folder: string): string[] {
  const names = readdirSync(join(ROOT, folder)).filter((name) => name.endsWith(".md"));
  return names.sort().map((name) => `${folder}/${name}`);
}

function readmesIn(folder: string): string[] {
  return readdirSync(join(ROOT, folder)).map((name) => `${folder}/${name}/README.md`);
}

/** The first heading of a file. */
function titleOf(file: string): string {
  return /^# (.+)$/m.exec(readFileSync(join(ROOT, file), "utf8"))?.[1]?.replaceAll("`", "") ?? file;
}
