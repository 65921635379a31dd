/** Makes the keys of an attested node, and gets the quote that binds them to what it runs. */
import { createHash } from "node:crypto";
import * as fileSystem from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { TsmFiles } from "@sealane/attestation";
import { AttestationError, type QuoteFormat, type QuoteVerifier } from "@sealane/attestation/policy";
import type { Curve } from "@sealane/crypto";
import { nativeKeyWrapping, nativeSuite } from "@sealane/crypto/native";
import { errorMessage, type NodeId } from "@sealane/wire";
import type { Attested } from "../../core/state/config.js";
import { NodeError } from "../shared/errors.js";
import { type NodeKeys, newNodeKeys } from "../shared/keyring.js";

/** The node runs in a virtual machine that AMD SEV-SNP protects. */
export interface SnpAttestation {
  readonly type: "snp";
  /** AMD's three certificates for this chip in PEM, if the machine does not supply them. */
  readonly endorsements?: string | undefined;
  /** For tests: a made-up processor and its root, from `@sealane/attestation/testing`. */
  readonly standIn?: { readonly files: TsmFiles; readonly verifyQuote: QuoteVerifier } | undefined;
}

/** Runs anywhere and proves nothing. It keeps out a node that has another build by mistake. */
export interface VirtualAttestation {
  readonly type: "virtual";
  /** The file of the application. Its bytes are part of the build, but not what it imports. */
  readonly appFile?: string | undefined;
}

export type AttestationOptions = SnpAttestation | VirtualAttestation;

export function formatOf({ type }: AttestationOptions): QuoteFormat {
  return type === "snp" ? "AMD_SEV_SNP_v1" : "Insecure_Virtual";
}

/**
 * This is the only way to a quote, and it takes no key. So a quote never covers a key that has
 * existed outside this process.
 * @throws NodeError `bad-attestation` if there is no quote, or other nodes would refuse it.
 */
export async function attestedKeys(options: AttestationOptions, curve: Curve): Promise<NodeKeys> {
  const keys = newNodeKeys(nativeSuite, nativeKeyWrapping, curve);
  return { ...keys, attested: await attest(options, keys.id) };
}

async function attest(options: AttestationOptions, id: NodeId): Promise<Attested> {
  // Other nodes never load the verifier.
  const library = await import("@sealane/attestation");
  try {
    if (options.type === "virtual") {
      const quote = library.virtualQuote(id, await digestOfBuild(options.appFile));
      return { quote, claims: library.verifyQuote(quote, Date.now()), verifyQuote: library.verifyQuote };
    }
    const { endorsements, standIn: { files, verifyQuote } = { files: fileSystem, ...library } } = options;
    const quote = await library.requestQuote(files, id, endorsements === undefined ? {} : { endorsements });
    return { quote, claims: verifyQuote(quote, Date.now()), verifyQuote };
  } catch (cause) {
    const why = cause instanceof AttestationError ? cause.message : `${errorMessage(cause)}.`;
    throw new NodeError("bad-attestation", `This node cannot prove what it runs: ${why}`, { cause });
  }
}

/** The code of this package and of the application. It is the same wherever they are installed. */
async function digestOfBuild(appFile: string | undefined): Promise<string> {
  const root = fileURLToPath(new URL("../..", import.meta.url));
  const names = (await fileSystem.readdir(root, { recursive: true })).filter((name) => name.endsWith(".js"));
  const paths = names.map((name) => join(root, name).replaceAll("\\", "/")).sort();
  const digest = createHash("sha256");
  for (const path of appFile === undefined ? paths : [...paths, appFile]) {
    digest.update(
      createHash("sha256")
        .update(await fileSystem.readFile(path))
        .digest(),
    );
  }
  return digest.digest("hex");
}
