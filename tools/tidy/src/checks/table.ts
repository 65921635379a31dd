/**
 * Says which package may import what. A package has a part for each entry point. A source file
 * belongs to every part whose entry point imports it, even indirectly, and must follow the rules of
 * each. For example, a source of `crypto/native` may import `node:crypto`, unless the main entry
 * point imports that source too.
 *
 * An `/internal` path needs no row. Its source `internal.ts` belongs to the part of the `index.ts`
 * beside it, and a part that may import `@sealane/x` may import `@sealane/x/internal`.
 */
export interface Part {
  /** The source of the entry point, relative to the package. */
  readonly entry: string;
  /** The allowed entry points of other Sealane packages. */
  readonly workspace: readonly string[];
  /** The allowed npm packages, with all their entry points. */
  readonly npm: readonly string[];
  /** The allowed `node:` modules. */
  readonly node: readonly string[] | "all";
  /**
   * Pure code uses no clock, timer, random number, console or API of Node. So it also runs in a
   * browser, and the same input always gives the same result.
   */
  readonly pure: boolean;
  /** All sources in this folder belong to the part. */
  readonly folder?: string;
  /** Its sources may import only the sources in these folders. */
  readonly closed?: readonly string[];
}

/** Everything that nodes and clients send each other. */
const WIRE = [
  "@sealane/wire",
  "@sealane/wire/api",
  "@sealane/wire/channel",
  "@sealane/wire/codec",
  "@sealane/wire/messages",
  "@sealane/wire/session",
];
const VERIFY = ["@sealane/verify", "@sealane/verify/parts"];
const PURE_PACKAGES = [
  "@sealane/attestation/policy",
  "@sealane/channel",
  "@sealane/consensus",
  "@sealane/crypto",
  "@sealane/crypto/input",
  "@sealane/kv",
  "@sealane/ledger",
  "@sealane/ledger/append",
  "@sealane/ledger/backup",
  "@sealane/ledger/recovery",
  "@sealane/ledger/snapshot",
  ...WIRE,
];
const APP_WORKSPACE = [
  "@sealane/client",
  "@sealane/client/auditor",
  "@sealane/crypto",
  "@sealane/crypto/files",
  "@sealane/crypto/input",
  "@sealane/crypto/native",
  "@sealane/ledger",
  "@sealane/ledger/append",
  "@sealane/ledger/backup",
  "@sealane/ledger/recovery",
  "@sealane/ledger/snapshot",
  "@sealane/ledger/files",
  "@sealane/ledger/names",
  "@sealane/ledger/receipt",
  "@sealane/node",
  ...VERIFY,
  ...WIRE,
];
const CRYPTO_NPM = ["@noble/ciphers", "@noble/curves", "@noble/hashes"];

function pure(workspace: readonly string[], npm: readonly string[] = []): Part {
  return { entry: "src/index.ts", workspace, npm, node: [], pure: true };
}

/** An entry point with more rights than the main one. */
function beside(main: Part, entry: string, more: Partial<Part>): Part {
  return { ...main, entry, pure: false, ...more };
}

const crypto = pure(["@sealane/wire"], CRYPTO_NPM);
const verify = pure(["@sealane/crypto", "@sealane/crypto/input", "@sealane/wire"], ["@noble/curves", "@noble/hashes"]);
const ledger = pure(["@sealane/crypto", "@sealane/crypto/input", ...VERIFY, ...WIRE], ["cborg"]);
const attestation: Part = {
  ...pure(
    ["@sealane/crypto", "@sealane/crypto/input", "@sealane/wire"],
    ["@peculiar/asn1-schema", "@peculiar/asn1-x509", "zod"],
  ),
  node: ["node:crypto"],
};
const channel = pure(["@sealane/crypto", "@sealane/crypto/ml-kem", ...WIRE]);
const transport = pure(WIRE);
const client = pure(["@sealane/crypto", "@sealane/crypto/input", ...VERIFY, ...WIRE]);
const receipt = pure(["@sealane/crypto/input", ...VERIFY, "@sealane/wire"]);
const sim = pure(
  [
    ...PURE_PACKAGES,
    "@sealane/crypto/ml-kem",
    "@sealane/crypto/simulated",
    "@sealane/ledger/testing",
    "@sealane/node/core",
    "@sealane/transport",
  ],
  ["zod"],
);
const demo: Part = {
  entry: "src/main.ts",
  // It serves the page of the simulator, and imports none of its code.
  workspace: [
    ...APP_WORKSPACE,
    "@sealane/client/proofs",
    "@sealane/node/testing",
    "@sealane/receipt/audit",
    "@sealane/receipt/link",
    "@sealane/sim",
  ],
  npm: ["@hono/node-server", "@preact/signals", "commander", "hono", "preact", "zod"],
  node: "all",
  pure: false,
};
/** It loads no node, so that a command that only reads files starts soon. */
const store: Part = {
  entry: "src/store.ts",
  workspace: [
    "@sealane/ledger",
    "@sealane/ledger/backup",
    "@sealane/ledger/files",
    "@sealane/ledger/names",
    "@sealane/ledger/witness",
    ...WIRE,
  ],
  npm: [
    "@aws-sdk/client-s3",
    "@aws-sdk/lib-storage",
    "http-proxy-agent",
    "https-proxy-agent",
    "proxy-from-env",
    "undici",
  ],
  node: "all",
  pure: false,
};
const testing = { npm: ["vitest", "fast-check"], node: "all" } as const;

export const IMPORT_TABLE: Readonly<Record<string, readonly Part[]>> = {
  "packages/crypto": [
    crypto,
    beside(crypto, "src/native.ts", { node: ["node:crypto"] }),
    { ...crypto, entry: "src/simulated.ts" },
    { ...pure([], ["@noble/post-quantum"]), entry: "src/portable-ml-kem.ts" },
    { ...pure([]), entry: "src/input.ts" },
    beside(crypto, "src/files.ts", { node: ["node:crypto", "node:fs/promises"] }),
    { ...pure([], ["@noble/curves", "@noble/hashes"]), entry: "src/verifier.ts" },
    beside(crypto, "src/testing.ts", { ...testing, npm: [...CRYPTO_NPM, ...testing.npm] }),
  ],
  "packages/wire": ["index", "api", "channel", "codec", "messages", "session"].map((entry) => ({
    ...pure([], ["zod"]),
    entry: `src/${entry}.ts`,
  })),
  "packages/channel": [
    channel,
    { ...channel, entry: "src/v1.ts" },
    beside(channel, "src/tcp.ts", {
      workspace: [
        ...channel.workspace,
        "@sealane/crypto/files",
        "@sealane/crypto/input",
        "@sealane/crypto/native",
        "@sealane/transport",
        "@sealane/transport/sockets",
      ],
      node: ["node:crypto", "node:fs/promises", "node:net", "node:path"],
    }),
  ],
  "packages/attestation": [
    attestation,
    { ...pure(["@sealane/wire"], ["zod"]), entry: "src/policy.ts" },
    beside(attestation, "src/testing.ts", { npm: [...attestation.npm, "@noble/curves"] }),
  ],
  "packages/consensus": [pure(WIRE)],
  "packages/kv": [pure(WIRE)],
  "packages/verify": [
    verify,
    { ...verify, entry: "src/parts.ts" },
    beside(verify, "src/timestamps.ts", { npm: [...verify.npm, "asn1js"], node: ["node:crypto"] }),
  ],
  "packages/ledger": [
    ledger,
    { ...ledger, entry: "src/append.ts" },
    { ...ledger, entry: "src/snapshot.ts" },
    { ...ledger, entry: "src/recovery.ts" },
    { ...ledger, entry: "src/receipt.ts" },
    { ...ledger, entry: "src/proof.ts" },
    { ...ledger, entry: "src/backup.ts" },
    { ...ledger, entry: "src/witness.ts" },
    { ...ledger, entry: "src/testing.ts" },
    { ...ledger, entry: "src/names.ts" },
    beside(ledger, "src/files.ts", { node: "all" }),
    beside(ledger, "src/files-internal.ts", { node: "all" }),
  ],
  "packages/transport": [
    transport,
    beside(transport, "src/tcp.ts", { node: "all" }),
    beside(transport, "src/sockets.ts", { node: "all" }),
    beside(transport, "src/deprecated/testing.ts", { npm: ["vitest"] }),
  ],
  "packages/node": [
    ...["embedded", "embedded-internal", "files-internal", "index", "lock", "testing"].map((entry) => ({
      entry: `src/${entry}.ts`,
      workspace: [
        ...PURE_PACKAGES,
        "@sealane/attestation",
        "@sealane/crypto/files",
        "@sealane/crypto/ml-kem",
        "@sealane/crypto/native",
        "@sealane/ledger/files",
        "@sealane/ledger/names",
        "@sealane/ledger/receipt",
        "@sealane/transport",
        "@sealane/transport/tcp",
      ],
      npm: ["undici", "ws", "zod"],
      node: "all" as const,
      pure: false,
    })),
    {
      ...pure(PURE_PACKAGES, ["zod"]),
      entry: "src/core/index.ts",
      folder: "src/core",
      closed: ["src/base", "src/app", "src/core"],
    },
    { ...pure(PURE_PACKAGES, ["zod"]), entry: "src/app/index.ts", closed: ["src/base", "src/app"] },
  ],
  "packages/audit": [
    {
      entry: "src/index.ts",
      workspace: [
        "@sealane/client",
        "@sealane/client/auditor",
        "@sealane/client/proofs",
        "@sealane/receipt/audit",
        "@sealane/verify",
        ...WIRE,
      ],
      npm: [],
      node: ["node:crypto", "node:timers/promises"],
      pure: false,
    },
    { ...pure(["@sealane/kv", "@sealane/node/app", "@sealane/verify", "@sealane/wire"], ["zod"]), entry: "src/app.ts" },
  ],
  "packages/monitor": [
    {
      entry: "src/index.ts",
      workspace: ["@sealane/node", ...WIRE],
      npm: ["@opentelemetry/api", "prom-client"],
      node: "all",
      pure: false,
    },
  ],
  "packages/operate": [
    ...["src/index.ts", "src/publisher/in-folder.ts", "src/folder/folder-backup.ts"].map((entry) => ({
      ...store,
      entry,
      ...(entry !== "src/index.ts" && { npm: ["proxy-from-env", "undici"] }),
      workspace: [
        ...store.workspace,
        "@sealane/attestation",
        "@sealane/attestation/policy",
        "@sealane/crypto",
        "@sealane/crypto/files",
        "@sealane/crypto/input",
        "@sealane/crypto/native",
        "@sealane/ledger/append",
        "@sealane/ledger/proof",
        "@sealane/ledger/receipt",
        "@sealane/ledger/snapshot",
        "@sealane/node",
        "@sealane/node/files",
        "@sealane/node/lock",
        "@sealane/verify/timestamps",
        ...VERIFY,
      ],
    })),
    store,
  ],
  "packages/embedded": [
    {
      entry: "src/index.ts",
      workspace: [
        "@sealane/client",
        "@sealane/client/platform",
        "@sealane/client/report",
        "@sealane/node",
        "@sealane/node/app",
        "@sealane/node/embedded",
        "@sealane/node/lock",
        "@sealane/operate",
        "@sealane/operate/folder-backup",
        "@sealane/operate/in-folder",
        "@sealane/operate/store",
        ...VERIFY,
        ...WIRE,
      ],
      npm: [],
      node: "all",
      pure: false,
    },
  ],
  "packages/client": [
    beside(client, "src/index.ts", {
      workspace: [...client.workspace, "@sealane/crypto/files", "@sealane/receipt/audit"],
      npm: ["undici", "ws"],
      node: "all",
    }),
    beside(client, "src/browser.ts", {}),
    beside(client, "src/auditor.ts", {}),
    beside(client, "src/follow.ts", { workspace: [...client.workspace, "@sealane/ledger/files"], node: "all" }),
    beside(client, "src/platform.ts", {}),
    beside(client, "src/proofs.ts", {}),
    beside(client, "src/report.ts", { workspace: [...client.workspace, "@sealane/receipt/audit"], node: "all" }),
  ],
  "packages/sim": [
    sim,
    { ...sim, entry: "src/checks.ts" },
    { ...sim, entry: "src/cluster.ts" },
    { ...sim, entry: "src/registers.ts" },
    { ...sim, entry: "src/recording.ts" },
    beside(sim, "src/files.ts", { node: "all" }),
    beside(sim, "src/campaign/main.ts", { node: "all", workspace: [...sim.workspace, "@sealane/crypto/native"] }),
    beside(sim, "src/scenario/main.ts", { node: "all" }),
    beside(sim, "src/vitest.ts", { node: "all", npm: ["vitest"] }),
    beside(sim, "src/page/main.tsx", { npm: ["@preact/signals", "es-module-lexer", "preact"] }),
    beside(sim, "src/page/worker.ts", { npm: ["es-module-lexer"] }),
  ],
  "packages/receipt": [
    beside(receipt, "src/index.ts", {}),
    beside(receipt, "src/link.ts", {}),
    beside(receipt, "src/audit.ts", {
      workspace: [...receipt.workspace, "@sealane/receipt/viewer"],
      node: ["node:crypto"],
    }),
    beside(receipt, "src/page/main.ts", {
      workspace: [...receipt.workspace, "@sealane/crypto/verifier"],
      npm: ["qrcode-generator"],
      folder: "src/page",
    }),
  ],
  "apps/cli": [
    {
      entry: "src/main.ts",
      workspace: [
        ...APP_WORKSPACE,
        "@sealane/attestation",
        "@sealane/attestation/policy",
        "@sealane/audit",
        "@sealane/channel",
        "@sealane/channel/v1",
        "@sealane/client/follow",
        "@sealane/client/proofs",
        "@sealane/client/report",
        "@sealane/console",
        "@sealane/console/wording",
        "@sealane/embedded",
        "@sealane/ledger/proof",
        "@sealane/ledger/witness",
        "@sealane/monitor",
        "@sealane/node/defaults",
        "@sealane/node/embedded",
        "@sealane/node/files",
        "@sealane/node/testing",
        "@sealane/operate",
        "@sealane/operate/folder-backup",
        "@sealane/operate/in-folder",
        "@sealane/operate/store",
        "@sealane/receipt/audit",
        "@sealane/sim",
        "@sealane/sim/files",
        "@sealane/verify/timestamps",
      ],
      npm: ["cli-progress", "commander", "create-sealane", "csv-parse", "pg", "pino", "yaml"],
      node: "all",
      pure: false,
    },
    {
      entry: "src/vite.ts",
      workspace: [
        ...APP_WORKSPACE,
        ...["@sealane/attestation", "@sealane/console", "@sealane/embedded"],
        ...["@sealane/node/embedded", "@sealane/node/testing"],
      ],
      npm: ["commander", "vite"],
      node: "all",
      pure: false,
    },
  ],
  "apps/console": [
    {
      entry: "src/index.ts",
      workspace: [
        ...APP_WORKSPACE,
        "@sealane/client/proofs",
        "@sealane/ledger/witness",
        "@sealane/operate/store",
        "@sealane/receipt/audit",
        "@sealane/verify/parts",
      ],
      npm: [],
      node: "all",
      pure: false,
    },
    beside(pure(["@sealane/crypto", "@sealane/crypto/native", ...WIRE]), "src/wording.ts", {}),
    beside(pure([], ["@preact/signals", "preact"]), "src/ui/index.ts", { closed: ["src/ui"] }),
    beside(pure([], ["@preact/signals", "diff", "preact"]), "src/page/main.tsx", { folder: "src/page" }),
  ],
  "apps/create": [{ entry: "src/main.ts", workspace: [], npm: [], node: "all", pure: false }],
  "apps/demo": [
    demo,
    {
      ...demo,
      entry: "src/record.ts",
      workspace: [...demo.workspace, "@sealane/test-support/chromium"],
      npm: [...demo.npm, "playwright-core"],
    },
    {
      entry: "src/page/main.tsx",
      workspace: [
        "@sealane/client",
        "@sealane/console/ui",
        "@sealane/crypto",
        "@sealane/ledger",
        "@sealane/ledger/append",
        "@sealane/ledger/receipt",
        "@sealane/receipt",
        ...VERIFY,
        ...WIRE,
      ],
      npm: ["@preact/signals", "preact", "zod"],
      node: [],
      pure: false,
      folder: "src/page",
    },
  ],
};
