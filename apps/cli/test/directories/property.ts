/**
 * Runs each command that writes files on directories that were damaged at random. After a refusal,
 * every byte is as it was. After a success, no entry and no key is gone. A backup that fails may
 * have copied what it could, but then it says so, and has changed only its place.
 */
import { cp, link, lstat, mkdir, readdir, realpath, rm, symlink, utimes, writeFile } from "node:fs/promises";
import { dirname, join, relative } from "node:path";
import { NodeError } from "@sealane/node";
import { startCluster } from "@sealane/node/testing";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { command, type Ended } from "../fake-io.js";
import { type Contents, contentsOf, digestsOf, entriesOf, keysOf } from "./contents.js";
import { MEMBER_KEY, QUICK, start, World } from "./world.js";

/** `node0` is the node, `backup` an old backup of it, and `link` a link to `node0/ledger`. */
const DIRECTORIES = [
  "node0",
  "node0/ledger",
  "node0/ledger/inside",
  "node0/snapshots",
  "link",
  "backup",
  "other",
  "other/ledger",
  "other-backup",
  "new",
];
const KEY_FILES = ["node0/node.private.json", "node0/member0.private.pem", `node0/${MEMBER_KEY}`];
const FILES = [
  ...KEY_FILES,
  "node0/node.json",
  "node0/state.json",
  "node0/service.pem",
  "node0/member0.pem",
  "backup/checkpoint_0.json",
];
const FOLDERS = ["node0/ledger", "node0/snapshots", "backup/ledger"];

const damages = fc.record({
  how: fc.constantFrom("missing", "empty", "stale", "swapped", "pending", "linked", "link-to-it", "hard-link-to-it"),
  path: fc.constantFrom(...FILES, "node0/state.json", ...FOLDERS, ...FOLDERS),
  /** In a folder: its first file, its last one, or the folder itself. */
  part: fc.constantFrom(0, -1, undefined),
  /** Whether the same happens to the copy of a node's file. */
  hitsCopy: fc.boolean(),
});
type Damage = typeof damages extends fc.Arbitrary<infer T> ? T : never;

interface Case {
  readonly world: World;
  /** Makes a path in the directory of this case. */
  readonly at: (path: string) => string;
  readonly target: string;
}

interface Writer {
  /** Where it may be told to write. */
  readonly targets: readonly string[];
  readonly run: (given: Case) => Promise<Pick<Ended, "code" | "err"> & Partial<Ended>>;
}

/** Most runs of a node use the damaged directory. */
const DATA_DIRS = [...DIRECTORIES.map(() => "node0"), ...DIRECTORIES];
const OUT_FILES = [...FILES, "link", "new"];

const WRITERS: Readonly<Record<string, Writer>> = {
  start: { targets: DATA_DIRS, run: ({ target }) => start(["start", "--curve", "P-256", "--data-dir", target]) },
  join: { targets: DATA_DIRS, run: ({ world, target }) => start(["join", "--data-dir", target, ...world.service]) },
  recover: { targets: DATA_DIRS, run: ({ target }) => start(["recover", "--majority-is-lost", "--data-dir", target]) },
  "restore from a backup": {
    targets: DATA_DIRS,
    run: ({ world, at, target }) => start(["restore", at("backup"), "--data-dir", target, ...world.secrets]),
  },
  "restore from a node": {
    targets: ["node0", "new", ...DIRECTORIES],
    run: ({ world, at, target }) => start(["restore", at("node0"), "--data-dir", target, ...world.secrets]),
  },
  backup: {
    targets: ["backup", "backup", "backup", "new", ...DIRECTORIES],
    async run({ at, target }) {
      // It would wait five seconds for the commit of entries that look new.
      for (const name of await readdir(at("node0/ledger")).catch(() => []))
        await utimes(at(`node0/ledger/${name}`), 0, 0).catch(() => undefined);
      return command(["backup", target, "--data-dir", at("node0"), "--keep-snapshots", "1"]);
    },
  },
  "ledger archive": {
    targets: ["new", "new", "new", ...DIRECTORIES],
    run: ({ at, target }) => command(["ledger", "archive", at("node0"), target]),
  },
  "ledger recover-secrets": {
    targets: OUT_FILES,
    run: ({ world, at, target }) =>
      command([
        "ledger",
        "recover-secrets",
        at("node0"),
        "--encryption-key",
        world.path("node", MEMBER_KEY),
        "--out",
        target,
      ]),
  },
  "user add": {
    targets: OUT_FILES,
    run: ({ world, target }) => {
      const member = ["--member-key", world.path("running", "member0.private.pem")];
      return command(["user", "add", "ada", "--api-key", target, ...member, ...world.service]);
    },
  },
  // A new project takes seconds, so this one only meets folders that have files.
  init: { targets: ["node0", "other", "other/ledger", "other-backup"], run: ({ target }) => command(["init", target]) },
  // `sealane dev` makes this call in a process of its own.
  dev: {
    targets: ["."],
    run: ({ target }) =>
      startCluster({ ...QUICK, node: undefined, api: undefined, nodes: 1, dir: target }).then(
        (cluster) => cluster.stop().then(() => ({ code: 0, err: "" })),
        (error: unknown) => {
          if (error instanceof NodeError) return { code: 1, err: error.message };
          throw error;
        },
      ),
  },
};

/** Adds one test for each command. @param numRuns - The number of cases of each. */
export function testWriters(seed: number, numRuns: number): void {
  const world = new World();
  test.each(Object.entries(WRITERS))("%s changes nothing, or loses nothing", async (name, writer) => {
    const cases = fc.tuple(fc.array(damages, { maxLength: 4 }), fc.constantFrom(...writer.targets));
    const property = fc.property(cases, ([chosen, target]) => check(world, name, writer, chosen, target));
    await fc.assert(property, { seed: seed + name.length, numRuns });
  });
}

async function check(
  world: World,
  name: string,
  writer: Writer,
  chosen: readonly Damage[],
  target: string,
): Promise<void> {
  const root = await realpath(await world.copy("other", "other-backup"));
  const at = (path: string): string => join(root, path);
  await cp(world.path("node"), at("node0"), { recursive: true });
  await cp(world.path("stale-backup"), at("backup"), { recursive: true });
  await symlink(at("node0/ledger"), at("link"));
  for (const damage of chosen) {
    await apply(world, at, damage);
    const hasCopy = damage.hitsCopy && /^node0.*json$/.test(damage.path);
    if (hasCopy) await apply(world, at, { ...damage, path: damage.path.replace(".", ".copy.") });
  }

  const before = await contentsOf(root);
  const { code, out = [], err } = await writer.run({ world, at, target: at(target) });
  const after = await contentsOf(root);
  expect(err).not.toMatch(/unexpected failure|because of a bug/);
  const isPartial = /^incomplete: the backup goes|^sealane: the backup reaches/m.test([...out, err].join("\n"));
  // Through a link, a folder of the place may lie in another backup.
  const place = isPartial ? [target, `${target}/ledger`].map((path) => realpath(at(path))) : [];
  const changing = (await Promise.all(place)).map((path) => `${relative(root, path)}/`);
  // A part of the secrets goes into one new file, which the message names.
  const part = /so (\S+\.incomplete) may lack later secrets/.exec(err)?.[1];
  const added = part && relative(root, await realpath(part));
  if (added) expect(before.has(added), added).toBe(false);
  const others = (contents: Contents) =>
    digestsOf(
      new Map([...contents].filter(([path]) => path !== added && !changing.some((folder) => path.startsWith(folder)))),
    );
  if (code !== 0) expect(others(after), err).toEqual(others(before));

  const archive = name === "ledger archive" && code === 0 ? relative(root, await realpath(at(target))) : undefined;
  for (const owner of ["node0", "backup", "other", "other-backup", "new"]) {
    const isOwn = (path: string): boolean => path.split("/")[0] === owner;
    const entries = new Set(entriesOf(after, (path) => isOwn(path) || dirname(path) === archive));
    expect(
      entriesOf(before, isOwn).filter((entry) => !entries.has(entry)),
      `entries of ${owner}`,
    ).toEqual([]);
    const keys = new Set(keysOf(after, isOwn));
    const gone = [...new Set(keysOf(before, isOwn))].filter((key) => !keys.has(key));
    // A recovery gives up the key of the former service.
    expect(gone.length, `keys of ${owner}`).toBeLessThanOrEqual(name === "recover" ? 1 : 0);
  }
  await rm(root, { recursive: true });
}

async function apply(world: World, at: Case["at"], { how, path, part }: Damage): Promise<void> {
  const [owner, ...inside] = path.split("/");
  const isNode = owner === "node0";
  const isFolder = FOLDERS.includes(path);
  const pick = async (whole: string): Promise<string> => {
    const names = isFolder && part !== undefined ? await readdir(whole).catch(() => []) : [];
    return join(whole, names.sort((a, b) => a.localeCompare(b, "en", { numeric: true })).at(part ?? 0) ?? "");
  };
  const own = await pick(at(path));
  const found = await lstat(own).catch(() => undefined);
  if (how === "link-to-it" || how === "hard-link-to-it") {
    const copy = join(at("new"), relative(at(path), own) || inside.join("/"));
    if (found === undefined || (await lstat(copy).catch(() => undefined)) !== undefined) return;
    await mkdir(dirname(copy), { recursive: true });
    return how === "hard-link-to-it" && found.isFile() ? link(own, copy) : symlink(own, copy);
  }
  await rm(own, { recursive: true, force: true });
  if (how === "missing") return;
  if (how === "empty") return void (await (isFolder && own === at(path) ? mkdir(own) : writeFile(own, "")));
  const other = isNode ? "other" : "other-backup";
  if (how === "linked") return symlink(await pick(at(join(other, ...inside))), own);
  const from = how === "swapped" || !isNode ? other : how;
  const source = own === at(path) ? world.path(from, ...inside) : await pick(world.path(from, ...inside));
  const copy = join(at(path), relative(world.path(from, ...inside), source));
  await rm(copy, { recursive: true, force: true });
  if ((await lstat(source).catch(() => undefined)) !== undefined) await cp(source, copy, { recursive: true });
}
