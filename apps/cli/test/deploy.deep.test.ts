/**
 * Runs the printed steps of `deploy/` with real nodes on loopback. Directories stand for volumes
 * and machines, and a few lines of shell for `kubectl` and `systemctl`.
 */
import { execFile, spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { cp, mkdir, mkdtemp, readdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import { parseAllDocuments } from "yaml";
import { finished, MAIN } from "./command.js";
import { command } from "./fake-io.js";

const DEPLOY = new URL("../../../deploy/", import.meta.url);
/** Each pod or machine has an address of its own, so the ports can be the printed ones. */
const NETWORK = `127.${128 + (process.pid % 100)}.${(process.pid >> 7) % 250}`;
const PATIENTLY = { interval: 200 };
const onLinux = test.runIf(process.platform === "linux");

const textOf = (name: string): string => readFileSync(new URL(name, DEPLOY), "utf8");
const blocksOf = (name: string): string[] =>
  Array.from(textOf(name).matchAll(/```sh\n(.*?)```/gs), ([, text = ""]) => text);

async function workplace() {
  const dir = await mkdtemp(join(tmpdir(), "sealane-deploy-"));
  onTestFinished(() => rm(dir, { recursive: true, force: true }));
  await mkdir(join(dir, "bin"));
  await writeFile(join(dir, "bin/sealane"), `#!/bin/sh\nexec '${process.execPath}' '${MAIN}' "$@"\n`, { mode: 0o755 });
  const options = (env: object) => ({ cwd: dir, env: { PATH: `${dir}/bin:${process.env.PATH}`, ...env } });
  return {
    dir,
    shell: (script: string, env = {}) => promisify(execFile)("sh", ["-ec", script], options(env)),
    start(script: string, env = {}) {
      const child = spawn("sh", ["-c", script], options(env));
      const end = finished(child);
      const kill = () => child.kill("SIGKILL") && end;
      onTestFinished(async () => void (await kill()));
      return { end, kill };
    },
  };
}

async function untilReady(host: string): Promise<void> {
  await expect.poll(async () => (await fetch(`http://${host}:9464/ready`)).status, PATIENTLY).toBe(200);
}

/** Waits until the service knows the node in a directory. @returns its id. */
async function untilKnown(dataDir: string, env: object): Promise<string> {
  const id = async () => JSON.parse(await readFile(join(dataDir, "node.json"), "utf8")).nodeId;
  const isKnown = async () => String((await command(["status", "--json"], "", env)).out).includes(await id());
  await expect.poll(isKnown, PATIENTLY).toBe(true);
  return id();
}

const KUBECTL = `kubectl() {
  case "$1 $5" in
    'exec /data/'*) "$4" "$2$5" ;;
    *) case "$1 $2 \${4-}" in
      'create configmap --from-literal='*) mkdir service; key=\${4#*=}; echo "\${key#*=}" > "service/\${key%=*}" ;;
      'create configmap --from-file='*) mkdir service; cp "\${4#*=}" service ;;
      'delete configmap '*) rm -r service ;;
    esac ;;
  esac
}\n`;

onLinux("on Kubernetes, pod 0 comes back after the loss of its volume", async () => {
  const { dir, shell, start } = await workplace();
  const [first = "", second = "", , trust = "", replace = ""] = blocksOf("kubernetes/README.md");
  const [, , set] = parseAllDocuments(textOf("kubernetes/sealane.yaml"));
  const host = (index: number): string => `${NETWORK}.1${index}`;
  const data = (index: number): string => join(dir, `sealane-${index}/data/node`);
  const pod = (index: number) => {
    const script = String(set?.toJS().spec.template.spec.containers[0].args[0])
      .replace(/\$(POD|peer|through)\.sealane-nodes/g, (_, name) => `${NETWORK}.1\${${name}#sealane-}`)
      .replaceAll("0.0.0.0", host(index))
      .replaceAll("/data/node", data(index))
      .replaceAll("/service/", `${dir}/service/`);
    return start(script, { POD: `sealane-${index}`, SEALANE_ELECTION_TIMEOUT: "3s" });
  };
  const through = (index: number) => ({
    SEALANE_URL: `https://${host(index)}:8001`,
    SEALANE_SERVICE_CERT: join(dir, "service.pem"),
  });
  const asUser = (index: number) => ({ ...through(index), SEALANE_USER_API_KEY: join(dir, "setting.txt") });
  const asMember = (index: number) => ({ ...through(index), SEALANE_MEMBER_KEY: join(dir, "recovery-key.pem") });
  const admit = async (index: number, by: number): Promise<string> => {
    const id = await untilKnown(data(index), asMember(by));
    await shell(trust.replace("NODE_ID", id), through(by));
    await untilReady(host(index));
    return id;
  };

  expect(await pod(0).end).toMatchObject({ code: 1, stderr: expect.stringContaining("has no service.pem") });
  const [before = "", after = ""] = first.split(/kubectl rollout status.*/);
  await shell(KUBECTL + before);
  const founder = pod(0);
  await untilReady(host(0));
  await shell(KUBECTL + after + second);
  expect((await readdir(data(0))).filter((name) => /^member.*private|^recovery|^setting/.test(name))).toEqual([]);
  const lostId = await untilKnown(data(0), asMember(0));
  const others = [pod(1), pod(2)];
  await admit(1, 0);
  await admit(2, 0);
  expect(await command(["put", "ship", "2"], "", through(0))).toMatchObject({
    code: 1,
    err: expect.stringMatching(/--user-api-key/),
  });
  expect(await command(["put", "ship", "1"], "", asUser(0))).toMatchObject({ code: 0 });

  await founder.kill();
  await rm(join(dir, "sealane-0"), { recursive: true });
  await expect.poll(async () => (await command(["put", "later", "1"], "", asUser(1))).code, PATIENTLY).toBe(0);
  expect(await pod(0).end).toMatchObject({
    code: 1,
    stderr: expect.stringContaining("Another node of this service uses"),
  });
  const steps = replace.replace("POD.sealane-nodes", host(0)).replace("LOST_ID", lostId);
  expect((await shell(KUBECTL + steps, through(1))).stdout).toMatch(new RegExp(`^ +${lostId} +trusted`));
  const newcomer = pod(0);
  await admit(0, 1);
  expect(await command(["get", "ship"], "", asUser(0))).toMatchObject({ out: ["1"] });

  // All pods start at once, and none is ready. Each continues even without the ConfigMap.
  await Promise.all([newcomer, ...others].map(({ kill }) => kill()));
  await rm(join(dir, "service"), { recursive: true });
  const again = [pod(0), pod(1), pod(2)];
  for (const index of [0, 1, 2]) await untilReady(host(index));

  // When all volumes are lost, nothing is founded, and the saved key opens the backup.
  const backup = join(dir, "backup");
  expect(await command(["backup", backup, "--data-dir", data(1)])).toMatchObject({ code: 0 });
  await Promise.all(again.map(({ kill }) => kill()));
  await shell(`${KUBECTL}rm -r sealane-?; kubectl create configmap sealane-service --from-file=service.pem`);
  expect(await pod(0).end).toMatchObject({ code: 1, stderr: expect.stringContaining("no other pod is ready") });
  const key = ["--encryption-key", join(dir, "recovery-key.pem"), "--out", join(dir, "secrets.json")];
  expect(await command(["ledger", "recover-secrets", backup, ...key])).toMatchObject({ code: 0 });
});

onLinux("with systemd, three founded nodes start, and a fourth can read its certificate and joins", async () => {
  const { dir, shell, start } = await workplace();
  const unit = textOf("systemd/sealane.service");
  const setting = (name: string): string => new RegExp(`^${name}=(.*)`, "m").exec(unit)?.[1] ?? "";
  await cp(new URL("systemd/sealane.service", DEPLOY), join(dir, "sealane.service"));
  const local = (steps: string): string => steps.replaceAll("10.0.0.", `${NETWORK}.`);
  const machine = async (name: string, steps: string): Promise<string> => {
    await mkdir(join(dir, name, "var/lib"), { recursive: true });
    const own = local(steps).replace(/\/(etc|var)\//g, `${dir}/${name}$&`);
    await shell(`umask 077; npm() { :; }; systemctl() { :; }; journalctl() { :; }\n${own}`);
    // In such a file, systemd joins a line that ends with a backslash to the next one.
    const options = (await readFile(join(dir, name, setting("EnvironmentFile")), "utf8")).replaceAll("\\\n", "");
    const STATE_DIRECTORY = join(dir, name, "var/lib", setting("StateDirectory"));
    const env = { OPTIONS: options.replace("OPTIONS=", ""), STATE_DIRECTORY, SEALANE_ELECTION_TIMEOUT: "3s" };
    start(`umask ${setting("UMask")}; exec ${setting("ExecStart")}`, env);
    return STATE_DIRECTORY;
  };
  const [founding = "", starting = "", joining = ""] = blocksOf("systemd/README.md");
  await shell(`${local(founding)}mv service/* .; chmod 600 service.pem`);
  for (const n of [0, 1, 2])
    await machine(`host${n}`, starting.replace("node0", `node${n}`).replace("10.0.0.1", `10.0.0.${n + 1}`));
  for (const n of [1, 2, 3]) await untilReady(`${NETWORK}.${n}`);

  const later = await machine("later", joining);
  const modeOf = async (path: string) => ((await stat(join(dir, path))).mode & 0o777).toString(8);
  const paths = ["later/etc/sealane", "later/etc/sealane/service.pem"];
  expect(await Promise.all(paths.map(modeOf))).toEqual(["755", "644"]);
  const env = { SEALANE_URL: `https://${NETWORK}.1:8001`, SEALANE_SERVICE_CERT: join(dir, "service.pem") };
  const id = await untilKnown(later, { ...env, SEALANE_USER_API_KEY: join(dir, "user.key") });
  expect(await command(["put", "ship", "1"], "", env)).toMatchObject({
    code: 1,
    err: expect.stringMatching(/--user-api-key/),
  });
  for (const name of ["alice", "bob"]) await shell(`sealane trust ${id} --member-key members/${name}/signing.pem`, env);
  await untilReady(`${NETWORK}.4`);
});
