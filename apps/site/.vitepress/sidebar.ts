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
    group("Start", ["README.md", ...docs("start", "install", "tutorial")], false),
    group("Concepts", docs("concepts", "guarantees", "threat-model", "comparisons", "performance"), false),
    group("Build", docs("embedded", "personal-data", "applications", "audit-log", "audit-log-database"), false),
    group(
      "Operate",
      docs(
        "operations",
        "planned-changes",
        "troubleshooting",
        "backup",
        "disasters",
        "console",
        "upgrading",
        "attestation",
      ),
      false,
    ),
    group("Prove", docs("auditor", "witnesses"), false),
    group("Reference", [...pagesIn("docs/reference"), "apps/site/reference/README.md"]),
    group("Examples", readmesIn("examples")),
    group("Packages", [...readmesIn("packages"), "apps/cli/README.md"]),
    group("How it works", docs("architecture", "design", "testing")),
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
