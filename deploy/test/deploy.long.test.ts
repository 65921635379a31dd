/** Checks the files of this folder with the programs and schemas that will read them. */

import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { fileURLToPath } from "node:url";
import { need } from "@sealane/test-support/programs";
import { StatefulSet } from "kubernetes-models/apps/v1";
import { PodDisruptionBudget } from "kubernetes-models/policy/v1";
import { Service } from "kubernetes-models/v1";
import { expect, onTestFinished, test } from "vitest";
import { parseAllDocuments } from "yaml";

const ROOT = fileURLToPath(new URL("..", import.meta.url));

function run(program: string, ...args: string[]): string {
  return execFileSync(program, args, { cwd: ROOT, encoding: "utf8", stdio: "pipe" });
}

need("promtool", "systemd-analyze");

test("the alert rules fire when they should", () => {
  expect(run("promtool", "check", "config", "monitoring/prometheus.yml")).toContain("SUCCESS");
  expect(run("promtool", "test", "rules", "monitoring/alerts.test.yml")).toContain("SUCCESS");
  const [alerts = "", tests] = ["alerts.yml", "alerts.test.yml"].map((name) =>
    readFileSync(`${ROOT}/monitoring/${name}`, "utf8"),
  );
  for (const [, name] of alerts.matchAll(/alert: (\w+)/g)) expect(tests).toContain(`alertname="${name}"`);
});

test("each query of the dashboard shows only the chosen service", () => {
  const { panels } = JSON.parse(readFileSync(`${ROOT}/monitoring/grafana-dashboard.json`, "utf8"));
  const queries = panels.flatMap(({ targets }) => targets.map(({ expr }) => expr));
  expect(queries.length).toBeGreaterThan(0);
  for (const query of queries) {
    expect(query).toContain('job="$job"');
    expect(query).not.toMatch(/job="\$job"(?!,namespace="\$namespace",service="\$service")/);
  }
});

test("systemd accepts the unit, and finds little that it may do", () => {
  const report = run("systemd-analyze", "security", "--offline=true", "--no-pager", "systemd/sealane.service");
  const exposure = /exposure level for sealane.service: ([0-9.]+)/.exec(report)?.[1];
  expect(Number(exposure)).toBeLessThan(2);
  expect(spawnSync("systemd-analyze", ["verify", "systemd/sealane.service"], { cwd: ROOT }).status).toBe(0);
});

test("with web.conf, the unit may bind low ports, and little else", () => {
  const dir = mkdtempSync(`${tmpdir()}/sealane-unit-`);
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const unit = `${dir}/sealane.service`;
  cpSync(`${ROOT}/systemd/sealane.service`, unit);
  cpSync(`${ROOT}/systemd/web.conf`, `${unit}.d/web.conf`);
  const report = run("systemd-analyze", "security", "--offline=true", "--json=short", unit);
  const checks: { name: string; set: boolean }[] = JSON.parse(report);
  const allowed = checks.filter(({ name, set }) => set === false && /Capabilit|PrivateUsers/.test(name));
  expect(allowed.map(({ name }) => name).sort()).toEqual([
    "AmbientCapabilities=",
    expect.stringContaining("BIND_SERVICE"),
    "PrivateUsers=",
  ]);
  expect(spawnSync("systemd-analyze", ["verify", unit], { encoding: "utf8" })).toMatchObject({ status: 0, stderr: "" });
});

test("the Kubernetes objects fit the published schemas", () => {
  const kinds = { Service, PodDisruptionBudget, StatefulSet };
  const documents = parseAllDocuments(readFileSync(`${ROOT}/kubernetes/sealane.yaml`, "utf8"));
  const objects = documents.map((document) => document.toJS() as { kind: keyof typeof kinds });
  expect(objects.map(({ kind }) => kind)).toEqual(["Service", "PodDisruptionBudget", "StatefulSet"]);
  for (const object of objects) new kinds[object.kind](object as never).validate(); // `validate` checks the type
});
