/** Says which programs may share a folder. */
import { createHash } from "node:crypto";
import type { App } from "@sealane/node";
import { recordsApp } from "@sealane/node/app";

/** Two processes may share a folder if this text is the same for both. */
export function versionOf(app: App | undefined, hasClock: boolean): string {
  const clock = hasClock ? " with the option `clock`" : "";
  if (app === undefined || app === recordsApp) return `records${clock}`;
  const endpoints = app.routes.map(({ method, segments }) => [method, ...segments].join("/")).sort();
  const parts = JSON.stringify([endpoints, app.migrations.map(({ name }) => name)]);
  return `${app.name} (${createHash("sha256").update(parts).digest("hex").slice(0, 8)})${clock}`;
}
