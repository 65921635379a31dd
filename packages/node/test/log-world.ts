/** A served log with several keys, and the ways to ask it. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { fromUtf8 } from "@sealane/wire";
import type { GovernanceAction } from "@sealane/wire/api";
import { parseSetting } from "@sealane/wire/internal";
import { Agent, fetch } from "undici";
import { userWithKey } from "../src/app/users.js";
import { vote } from "../src/host/vote.js";
import type { RunningNode } from "../src/index.js";
import { bytesOf, type SessionClient } from "./session-client.js";
import type { WatchedNode } from "./support.js";

export interface Question {
  readonly method: string;
  readonly path: string;
  readonly body?: unknown;
  readonly headers?: Readonly<Record<string, string>>;
}

export interface Said {
  readonly status: number;
  readonly text: string;
}

export type Ask = (question: Question) => Promise<Said>;

export function keyOf(user: string): Record<string, string> {
  return { "x-api-key": `the-key-of-${encodeURIComponent(user)}` };
}

export async function settingIn({ dir }: Pick<WatchedNode, "dir">) {
  return parseSetting(await readFile(join(dir, "setting.txt"), "utf8"));
}

export async function decide({ node, dir }: WatchedNode, action: GovernanceAction): Promise<void> {
  await vote(node, await readFile(join(dir, "member0.private.pem"), "utf8"), action);
}

export function addUser(first: WatchedNode, userId: string, ...roles: string[]): Promise<void> {
  const user = userWithKey(suite, { apiKey: keyOf(userId)["x-api-key"] ?? "", roles });
  return decide(first, { type: "set-user", userId, user });
}

export function agentFor({ serviceCertificate = "" }: RunningNode): Agent {
  return new Agent({ connect: { ca: serviceCertificate } });
}

/** @param shared - Without it, each request has a connection of its own. */
export function overHttp(node: RunningNode, shared?: Agent): Ask {
  return async ({ method, path, body, headers = {} }) => {
    const dispatcher = shared ?? agentFor(node);
    try {
      const content = body === undefined ? {} : { body: bytesOf(body) };
      const all = { ...headers, ...(body !== undefined && { "content-type": "application/json" }) };
      const response = await fetch(node.apiUrl + path, { method, headers: all, ...content, dispatcher });
      return { status: response.status, text: await response.text() };
    } finally {
      if (shared === undefined) await dispatcher.close();
    }
  };
}

export function overSession(session: SessionClient): Ask {
  return async ({ method, path, body, headers = {} }) => {
    const id = session.nextId();
    const reply = (await session.ask({ id, method, path, headers, body: bytesOf(body) })).get(id);
    const bytes = reply?.body ?? new Uint8Array();
    return { status: reply?.status ?? 0, text: bytes[0] === 0x7b ? fromUtf8(bytes) : Buffer.from(bytes).toString() };
  };
}

/** Whether an answer has this text, also within base64. */
export function shows(answer: string, secret: string): boolean {
  const decoded = (answer.match(/[\w+/=-]{8,}/g) ?? []).map((word) => Buffer.from(word, "base64").toString("latin1"));
  return [answer, ...decoded].some((text) => text.includes(secret));
}
