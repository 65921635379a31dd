/**
 * One program of a connection, from the built package. The listener echoes, and the dialler checks
 * the echoes over several changes of keys. Usage: node echo.mjs [PORT], with PEM in CREDENTIALS.
 */
import assert from "node:assert/strict";
import { connect, listen } from "@sealane/channel/tcp";
import { nativeSuite } from "@sealane/crypto/native";

const REKEYS = 5;
const [, , port] = process.argv;
const say = (facts) => process.stdout.write(`${JSON.stringify({ isNative: !!nativeSuite.mlKem, ...facts })}\n`);
let rekeys = 0;
const onEvent = ({ type }) => {
  assert.equal(type, "rekeyed");
  rekeys += 1;
};
const options = { credentials: process.env.CREDENTIALS, requirePostQuantum: true, rekeyAfterMs: 200, onEvent };

if (port === undefined) {
  const listener = await listen({ ...options, port: 0 }, async (connection) => {
    for await (const { data } of connection) await connection.send(data);
    await listener.close();
  });
  say({ port: listener.port });
} else {
  const connection = await connect({ ...options, port: Number(port), peer: "server" });
  for (let number = 0; rekeys < REKEYS; number++) {
    await connection.send(`message ${number}`);
    assert.equal((await connection.receive()).text, `message ${number}`);
  }
  await connection.close();
  say({});
}
