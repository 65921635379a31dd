/** The channels of the releases talk to today's. That of 0.4.0 knows no version 3. */
import { Channel } from "@sealane/channel";
import * as today from "@sealane/channel/tcp";
import { createServiceIdentity, endorse, spkiHash } from "@sealane/crypto";
import { nativeSuite } from "@sealane/crypto/native";
import { concatBytes, fromUtf8, utf8 } from "@sealane/wire";
import { describe, expect, onTestFinished, test } from "vitest";
import { until } from "../src/programs.js";
import { channelOf, LAST_RELEASE } from "./support.js";

const { server, client } = today.createCredentials("server", "client");
const REKEYS = 3;

describe.each(["listens", "dials"])("an earlier program that %s", (role) => {
  async function meet(release: string) {
    const { tcp } = await channelOf(release);
    const events = { old: [], today: [] };
    const ends = [
      { ...tcp, own: { onEvent: (event) => events.old.push(event) } },
      { ...today, own: { onEvent: (event) => events.today.push(event) } },
    ];
    const [listening, dialling] = role === "listens" ? ends : ends.toReversed();
    const accepted = [];
    const common = { rekeyAfterMs: 50, timeoutMs: 600_000 };
    const listener = await listening.listen(
      { ...common, ...listening.own, port: 0, credentials: server },
      async (connection) => {
        accepted.push(connection);
        for await (const { data } of connection) await connection.send(data);
      },
    );
    onTestFinished(() => listener.close());
    const { port } = listener;
    const connect = () =>
      dialling.connect({
        ...common,
        ...dialling.own,
        port,
        credentials: client,
        peer: "server",
        connectTimeoutMs: 600_000,
      });
    return { events, accepted, connect };
  }

  async function talk(release: string) {
    const { events, connect } = await meet(release);
    const connection = await connect();
    for (let number = 0; events.today.length <= REKEYS; number++) {
      await connection.send(`message ${number}`);
      expect((await connection.receive()).text).toBe(`message ${number}`);
    }
    await connection.close();
    return events;
  }

  test("has a post-quantum channel through changes of keys, if it is of the last release", async () => {
    const events = await talk(LAST_RELEASE);
    expect(new Set([...events.today, ...events.old].map(({ type }) => type))).toEqual(new Set(["rekeyed"]));
  });

  test("is refused with 0.4.0, and both programs say why", async () => {
    const { events, accepted, connect } = await meet("0.4.0");
    const error = await connect().catch((reason) => reason);
    const atListener = role === "listens" ? events.old : events.today;
    await until(() => atListener.length > 0);
    const [ofOld, ofToday] = role === "listens" ? [atListener[0].error, error] : [error, atListener[0].error];
    expect(ofOld).toMatchObject({ code: "incompatible", message: expect.stringContaining("Update the older one") });
    expect(ofToday).toMatchObject({
      code: "incompatible",
      message: expect.stringContaining("no post-quantum key exchange"),
    });
    expect([atListener[0].type, accepted]).toEqual(["turned-away", []]);
  });
});

test.each([0, 1])(
  "a `Channel` of 0.4.0 and today's talk without TCP if that is allowed, and end %i begins",
  async (first) => {
    const old = await channelOf("0.4.0");
    const times = { notBefore: new Date("2020-01-01"), notAfter: new Date("2120-01-01") };
    const service = createServiceIdentity(nativeSuite, { name: "s", ...times });
    const suites = [old.native.nativeSuite, nativeSuite];
    const selves = suites.map((suite) => {
      const keyPair = suite.generateKeyPair("P-384");
      const certificate = endorse(nativeSuite, service, {
        publicKey: keyPair.publicKey,
        name: "n",
        hosts: [],
        ...times,
      });
      return { id: spkiHash(suite, keyPair.publicKey.spki), keyPair, certificate };
    });
    const trust = { serviceCertificate: service.certificate, trusted: () => true, requirePostQuantum: false };
    const ends = [old.channel.Channel, Channel].map(
      (Class, at) => new Class({ suite: suites[at], self: selves[at], peer: selves[1 - at].id, trust }),
    );
    const told = [[], []];
    ends[first].initiate(0);
    for (let turn = 0, at = first; turn < 5; turn++, at = 1 - at) {
      for (let output = ends[at].pollOutput(); output.type !== "wait"; output = ends[at].pollOutput()) {
        if (output.type === "transmit") ends[1 - at].handleFrame(concatBytes(...output.parts), 0);
        else if (output.type !== "exchange") told[at].push(output);
      }
    }
    const established = { type: "established", rekeyed: false };
    expect(told).toEqual([[established], [{ ...established, version: 2 }]]);
    for (const at of [0, 1]) {
      const record = ends[at].sealEncrypted(new Uint8Array(0), utf8("hello"), 0);
      expect(fromUtf8(ends[1 - at].open(2, 0, record, 0).plaintext)).toBe("hello");
    }
  },
);
