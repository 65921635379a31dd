/** A time-stamp authority (RFC 3161) on loopback. OpenSSL makes its key and its answers. */
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { fieldsOf } from "@sealane/wire";

/** Later releases get time stamps from the same key, so its certificate lasts for a century. */
const CERTIFICATE = "req -x509 -config tsa.cnf -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 36500";
const SETTINGS = `[req]
prompt = no
distinguished_name = name
[name]
CN = unused
[root]
basicConstraints = critical, CA:true
keyUsage = keyCertSign
[signer]
extendedKeyUsage = critical, timeStamping
[tsa]
default_tsa = own
[own]
serial = serial
signer_cert = signer.pem
signer_key = signer.key
signer_digest = sha256
default_policy = 1.2.3.4
digests = sha256
accuracy = secs:1
`;

export interface Authority {
  readonly url: string;
  stop(): void;
}

/** @param dir - Keeps the authority's keys. Auditors need the file `root.pem` from it. */
export async function startAuthority(dir: string): Promise<Authority> {
  const openssl = (line: string): Buffer => execFileSync("openssl", line.split(" "), { cwd: dir, stdio: "pipe" });
  if (!existsSync(dir)) {
    mkdirSync(dir);
    writeFileSync(join(dir, "tsa.cnf"), SETTINGS);
    const own = (name: string): string => `-extensions ${name} -subj /CN=${name} -keyout ${name}.key -out ${name}.pem`;
    openssl(`${CERTIFICATE} ${own("root")}`);
    openssl(`${CERTIFICATE} ${own("signer")} -CA root.pem -CAkey root.key`);
  }
  const server = createServer((request, response) => {
    buffer(request)
      .then((query) => {
        writeFileSync(join(dir, "query"), query);
        response.end(openssl("ts -reply -config tsa.cnf -queryfile query"));
      })
      .catch((error: Error) => response.destroy(error));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    url: `http://127.0.0.1:${fieldsOf(server.address()).port}/`,
    stop: () => server.close().closeAllConnections(),
  };
}
