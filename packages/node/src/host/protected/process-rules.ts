/**
 * Decides with which options and variables Node.js may run a node under SEV-SNP. Many of them show
 * memory, write it to a file, load code or weaken TLS, and each release adds more. So the lists
 * name what is allowed.
 */

export interface ProcessSettings {
  readonly execArgv: readonly string[];
  readonly env: Readonly<Record<string, string | undefined>>;
}

const OPTIONS: ReadonlySet<string> = new Set([
  "--disable-proto",
  "--disable-sigusr1",
  "--disable-warning",
  "--disallow-code-generation-from-strings",
  "--dns-result-order",
  "--enable-source-maps",
  "--max-old-space-size",
  "--max-semi-space-size",
  "--no-addons",
  "--no-deprecation",
  "--no-warnings",
]);
/** A test runner loads its code with these. Only a made-up processor allows them. */
const TEST_OPTIONS: ReadonlySet<string> = new Set([
  "--conditions",
  "--experimental-import-meta-resolve",
  "--import",
  "--require",
]);

/** Node.js, its libraries and the dynamic linker read the variables that begin like this. */
const RUNTIME_VARIABLE = /^(NODE_|UV_|OPENSSL_|SSL|LD_)/;
const VARIABLES: ReadonlySet<string> = new Set([
  "NODE_DISABLE_COLORS",
  "NODE_ENV",
  "NODE_NO_WARNINGS",
  "NODE_OPTIONS",
  "NODE_VERSION",
  "UV_THREADPOOL_SIZE",
]);
/** These name code, settings or roots of trust. They are allowed if they lead into the image. */
const PATH_VARIABLES: readonly string[] = [
  "AWS_CONFIG_FILE",
  "AWS_SHARED_CREDENTIALS_FILE",
  "HOME",
  "LD_LIBRARY_PATH",
  "NODE_EXTRA_CA_CERTS",
  "NODE_PATH",
  "PATH",
  "SSL_CERT_DIR",
  "SSL_CERT_FILE",
];

/** @returns the options and variables that are not allowed, by their names. */
export function forbiddenIn({ execArgv, env }: ProcessSettings, isTest: boolean): readonly string[] {
  // Node.js removes quotes, and a backslash between them. It reads "_" in a name as "-".
  const words = [...execArgv, ...(env.NODE_OPTIONS ?? "").replace(/["\\]/g, "").split(" ")];
  const options = words
    .filter((word) => word.startsWith("-"))
    .map((word) => word.replace(/=.*/s, "").replaceAll("_", "-"))
    .filter((name) => !OPTIONS.has(name) && !(isTest && TEST_OPTIONS.has(name)));
  const variables = Object.keys(env).filter(
    (name) => env[name] && RUNTIME_VARIABLE.test(name) && !VARIABLES.has(name) && !PATH_VARIABLES.includes(name),
  );
  return [...options, ...variables];
}

/** @returns each path that a variable names, after the name of that variable. */
export function pathsIn({ env }: ProcessSettings): readonly (readonly [name: string, path: string])[] {
  return PATH_VARIABLES.flatMap((name) => (env[name] ? env[name].split(":") : []).map((path) => [name, path] as const));
}
