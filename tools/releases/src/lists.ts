/**
 * Lists what a checkout offers besides its exports: entry points, programs, scripts, commands,
 * flags, routes and error codes. Each item is a line such as
 * `flag sealane get --url: takes a value; required`.
 */
import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import path from "node:path";
import type { Argument, Command, Option } from "commander";
import { type Checkout, entryPoints, load, publishedFolders, readManifest, rootEntryPoints } from "./checkout.js";
import type { Break } from "./release.js";

/** The traits of each item. An item may gain traits, except `required`, and may lose only that. */
export type Lists = ReadonlyMap<string, readonly string[]>;
type Item = readonly [place: string, traits: readonly string[]];

const REQUIRED = "required";

export async function readLists(checkout: Checkout): Promise<Lists> {
  const { root } = checkout;
  const programs = publishedFolders(root).flatMap((folder) => Object.keys(readManifest(folder).bin ?? {}));
  const named = (kind: string, names: readonly string[]): Item[] => names.map((name) => [`${kind} ${name}`, []]);
  return new Map([
    ...entryPoints(root).map(({ name }): Item => [`entry ${name}`, []]),
    ...named("entry", rootEntryPoints(root)),
    ...named("bin", programs),
    ...named("script", Object.keys(readManifest(root).scripts ?? {})),
    ...(await commands(checkout)),
    // The name of a parameter is not part of a request.
    ...named("route", (await routes(checkout)).map((route) => route.replace(/:\w+/g, "*")).sort()),
    ...(await errorCodes(checkout)),
  ]);
}

export function formatLists(lists: Lists): string {
  return [...lists].map(([place, traits]) => `${place}${traits.length > 0 ? ": " : ""}${traits.join("; ")}\n`).join("");
}

export function parseLists(text: string): Lists {
  const lines = text.trimEnd().split("\n");
  return new Map(
    lines.map((line): Item => {
      const [, place = line, traits] = /^(.*?): (.*)$/.exec(line) ?? [];
      return [place, traits?.split("; ") ?? []];
    }),
  );
}

export function compareLists(old: Lists, now: Lists): readonly Break[] {
  const breaks: Break[] = [];
  const commandOf = (place: string): string | undefined =>
    /^(flag|argument) /.test(place) ? place.replace(/^\w+ (.*) \S+$/, "command $1") : undefined;
  for (const [place, traits] of old) {
    const today = now.get(place);
    const command = commandOf(place);
    if (command !== undefined && !now.has(command)) continue;
    const lost = traits.filter((trait) => trait !== REQUIRED && !today?.includes(trait));
    if (today === undefined) breaks.push({ place, what: "is gone" });
    else if (lost.length > 0) breaks.push({ place, what: `had "${lost.join("; ")}", and has "${today.join("; ")}"` });
  }
  for (const [place, traits] of now) {
    const isNewlyRequired = traits.includes(REQUIRED) && !old.get(place)?.includes(REQUIRED);
    if (isNewlyRequired && old.has(commandOf(place) ?? "")) breaks.push({ place, what: "is required" });
  }
  return breaks;
}

async function commands(checkout: Checkout): Promise<readonly Item[]> {
  const settings = has(checkout, "apps/cli/src/settings.ts")
    ? await load<{ variableOf(option: Option): string }>(checkout, "apps/cli", "settings")
    : undefined;
  const itemsOf = (command: Command, name: string): Item[] => [
    [`command ${name}`, command.aliases().map((alias) => `alias ${alias}`)],
    ...command.registeredArguments.map(
      (argument, index): Item => [`argument ${name} ${index + 1}`, traitsOf(argument, argument.required)],
    ),
    ...command.options.map((option): Item => {
      const takesValue = option.required || option.optional;
      // The key in a file of settings is the flag's own name, so it needs no trait.
      const variable = takesValue ? (settings?.variableOf(option) ?? option.envVar) : undefined;
      const traits = [
        takesValue ? "takes a value" : "takes no value",
        ...(option.short === undefined ? [] : [`short ${option.short}`]),
        ...(variable === undefined ? [] : [variable]),
        ...traitsOf(option, option.mandatory && option.defaultValue === undefined),
      ];
      return [`flag ${name} ${option.long ?? option.short}`, traits];
    }),
    ...command.commands.flatMap((each) => itemsOf(each, `${name} ${each.name()}`)),
  ];
  return itemsOf(await commandLine(checkout), "sealane");
}

function traitsOf({ variadic, defaultValue, argChoices }: Argument | Option, isRequired: boolean): readonly string[] {
  return [
    ...(isRequired ? [REQUIRED] : []),
    ...(variadic ? ["many"] : []),
    ...(defaultValue === undefined ? [] : [`default ${JSON.stringify(defaultValue)}`]),
    ...(argChoices ?? []).map((choice) => `choice ${choice}`),
  ];
}

/** The releases do not export their tree of commands. This takes it when `run` starts to parse. */
async function commandLine(checkout: Checkout): Promise<Command> {
  const { run } = await load<{ run(argv: string[], io: object): Promise<number> }>(checkout, "apps/cli", "cli");
  const { prototype }: typeof Command = createRequire(path.join(checkout.root, "apps/cli/"))("commander").Command;
  const { parseAsync } = prototype;
  let program: Command | undefined;
  prototype.parseAsync = async function (this: Command) {
    program = this;
    return this;
  };
  try {
    await run([], { env: {}, flush: async () => true });
  } finally {
    prototype.parseAsync = parseAsync;
  }
  if (program === undefined) throw new Error("The command line did not start to parse its arguments.");
  return program;
}

interface Route {
  readonly method: string;
  readonly segments: readonly string[];
}

async function routes(checkout: Checkout): Promise<readonly string[]> {
  const core = <Module>(name: string): Promise<Module> => load(checkout, "packages/node", `core/${name}`);
  const named = ({ method, segments }: Route): string => `${method} /${segments.join("/")}`;
  const { recordsApp } = await core<{ recordsApp: { routes: readonly Route[] } }>("index");
  const records = recordsApp.routes.map(named);
  const rights = ["base/rights", "core/app/rights"].find((name) => has(checkout, `packages/node/src/${name}.ts`));
  if (rights !== undefined) {
    const tables = await load<{ HOST_ROUTES: object; SERVICE_ROUTES: object }>(checkout, "packages/node", rights);
    return [...records, ...Object.keys(tables.HOST_ROUTES), ...Object.keys(tables.SERVICE_ROUTES)];
  }
  // Release 0.1.0 has no tables. Its host compares paths by hand.
  const { serviceRoutes } = await core<{ serviceRoutes(config: object): readonly Route[] }>("service-routes");
  const ofHost = ["GET /health", "GET /node/snapshot", "GET /node/snapshot/:name"];
  return [...records, ...ofHost, ...serviceRoutes({ app: recordsApp }).map(named)];
}

/** The codes of HTTP answers. The codes of error classes are part of their types. */
async function errorCodes(checkout: Checkout): Promise<readonly Item[]> {
  type Refusal = new (code: string, message: string) => { status: number; answer: { error: { retryable: boolean } } };
  const { RequestError } = await load<{ RequestError: Refusal }>(checkout, "packages/node", "core/index");
  const entry = has(checkout, "packages/wire/src/api.ts") ? "api" : "index";
  const { ERROR_CODES } = await load<{ ERROR_CODES: readonly string[] }>(checkout, "packages/wire", entry);
  return ERROR_CODES.map((code): Item => {
    const { status, answer } = new RequestError(code, "");
    return [`error ${code}`, [`status ${status}`, answer.error.retryable ? "retryable" : "final"]];
  });
}

function has({ root }: Checkout, file: string): boolean {
  return existsSync(path.join(root, file));
}
