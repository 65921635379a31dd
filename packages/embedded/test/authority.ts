/** A time-stamp authority on loopback. OpenSSL makes its certificates and its answers. */
import { execFile } from "node:child_process";
import { once } from "node:events";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { promisify } from "node:util";
import { onTestFinished } from "vitest";

const KEYS = { rsa: ["rsa:2048"], ecdsa: ["ec", "-pkeyopt", "ec_paramgen_curve:P-384"] };

/** @param options.id - The hash with which an answer names its certificate. */
export async function startAuthority(
  dir: string,
  { key = "ecdsa", id = "sha256", days = 1, accuracySeconds = 1, otherPolicy = "1.2.3.6" } = {},
) {
  await mkdir(dir, { recursive: true });
  const openssl = (...args: string[]) => promisify(execFile)("openssl", args, { cwd: dir });
  await writeFile(
    join(dir, "tsa.cnf"),
    `[ca]\nbasicConstraints = critical, CA:true\nkeyUsage = keyCertSign\n[signer]\nextendedKeyUsage = critical, timeStamping
    [tsa]\ndefault_tsa = own\n[own]\nserial = serial\nsigner_cert = signer.pem\nsigner_key = signer.key\ncerts = middle.pem
    other_policies = ${otherPolicy}
    signer_digest = sha384\ndefault_policy = 1.2.3.4\ndigests = sha256\naccuracy = secs:${accuracySeconds}, millisecs:500\ness_cert_id_alg = ${id}`,
  );
  for (const [name, issuer] of [["root"], ["middle", "root"], ["signer", "middle"]]) {
    await openssl(
      "req",
      "-new",
      "-newkey",
      ...KEYS[key],
      "-nodes",
      "-keyout",
      `${name}.key`,
      "-out",
      "request",
      "-subj",
      `/CN=Test ${name}`,
    );
    const signing = issuer ? ["-CA", `${issuer}.pem`, "-CAkey", `${issuer}.key`] : ["-key", "root.key"];
    const own = name === "signer" ? ["-extensions", "signer", "-days", `${days}`] : ["-extensions", "ca", "-days", "2"];
    await openssl("x509", "-req", "-in", "request", ...signing, "-extfile", "tsa.cnf", ...own, "-out", `${name}.pem`);
  }
  let count = 0;
  async function reply(query: Uint8Array): Promise<Buffer> {
    const name = `${count++}`;
    await writeFile(join(dir, `${name}.tsq`), query);
    await openssl("ts", "-reply", "-config", "tsa.cnf", "-queryfile", `${name}.tsq`, "-out", `${name}.tsr`);
    return readFile(join(dir, `${name}.tsr`));
  }
  const server = createServer((request, response) => {
    authority.requests++;
    void buffer(request)
      .then((query) => authority.answer(query, response))
      .then((body) => body && response.end(body));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  const authority = {
    url: `http://127.0.0.1:${server.address().port}/stamp`,
    rootFile: join(dir, "root.pem"),
    root: await readFile(join(dir, "root.pem")),
    requests: 0,
    openssl,
    reply,
    /** A test replaces this to make the authority lie. */
    answer: reply,
  };
  return authority;
}
