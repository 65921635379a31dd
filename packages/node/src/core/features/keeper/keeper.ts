/**
 * Lets clients reach the keeper of the primary. A keeper runs beside each node. It gets time stamps
 * and makes backups, which needs files and a network. So the core only checks who asks, and carries
 * the question out and the answer back (docs/spec/witnesses.md §13).
 */
import { fieldsOf } from "@sealane/wire";
import { malformed, overloaded, RequestError } from "../../../base/errors.js";
import { type Answering, jsonAnswer, refusal } from "../../../base/request.js";
import type { Feature, Handler } from "../../feature.js";
import type { NodeParts } from "../../requests/node-parts.js";
import { OpenRequests } from "../../requests/open-requests.js";
import { keptHead, keptLogRoutes } from "./kept-log.js";

const QUESTIONS_MAX = 256;
/** No part of such a path is empty or begins with a dot, so it stays inside the log. */
const LOG_PATH = /^[a-z]+(\/[a-z0-9][a-z0-9.-]{0,63}){0,10}$/;
const ROUND_ID = /^[\w-]{1,64}$/;
const OFFSET = /^\d{1,12}$/;

export type KeeperQuestion =
  | { readonly type: "file"; readonly path: string; readonly offset: number }
  | { readonly type: "round"; readonly id: string }
  | { readonly type: "backup" };

/**
 * Hand in `keeper-answered` with this id. Only a ledger with the settings of a keeper gives this
 * output.
 */
export interface AskKeeperOutput {
  readonly type: "ask-keeper";
  readonly id: number;
  readonly question: KeeperQuestion;
}

/** A service that keeps no log has no file and no round to wait for. */
const WITHOUT_SETTINGS: Readonly<Record<KeeperQuestion["type"], object>> = {
  file: { hasMore: false },
  round: { isDone: true },
  backup: {},
};

type Query = Readonly<Record<string, string>>;

export function keeper({ config, outputs, log }: NodeParts<AskKeeperOutput>): Feature {
  const open = new OpenRequests<{ readonly answer: Answering; readonly deadlineMs: number }>();

  /** @param setting - The row without which the keeper has nothing to say. */
  function asking(setting: string, parameters: string[], questionOf: (query: Query) => KeeperQuestion): Handler {
    return {
      type: "later",
      isForPrimary: true,
      parameters,
      run({ query }, { answer }, nowMs) {
        const question = questionOf(query);
        if (keptHead(log.store.read("latest"))[`settings/${setting}`] === undefined) {
          answer(jsonAnswer(200, WITHOUT_SETTINGS[question.type]));
          return;
        }
        if (open.size >= QUESTIONS_MAX) throw overloaded("Too many requests wait for the log or the backup.");
        const id = open.add({ answer, deadlineMs: nowMs + config.timing.commitTimeoutMs });
        outputs.push({ type: "ask-keeper", id, question });
      },
    };
  }

  function refuse(requests: readonly { readonly answer: Answering }[], why: string): void {
    for (const { answer } of requests) answer(refusal(new RequestError("timeout", `${why} Send this request again.`)));
  }

  return {
    routes: {
      ...keptLogRoutes,
      "GET /node/checkpoints": { type: "read", run: (state) => checkpointsIn(keptHead(state)) },
      "GET /node/checkpoints/file": asking("checkpoints", ["path", "offset"], ({ path = "", offset = "0" }) => {
        if (LOG_PATH.test(path) && OFFSET.test(offset)) return { type: "file", path, offset: Number(offset) };
        throw malformed('"path" must name a file of the log, and "offset" must be a whole number.');
      }),
      "GET /node/checkpoints/round": asking("checkpoints", ["id"], ({ id = "" }) => {
        if (ROUND_ID.test(id)) return { type: "round", id };
        throw malformed('"id" must have 1 to 64 letters or digits.');
      }),
      "GET /node/backup": asking("backup", [], () => ({ type: "backup" })),
    },
    waiting: [
      {
        get waitUntilMs() {
          return open.waitUntilMs;
        },
        handleTick: (nowMs) => refuse(open.takeExpired(nowMs), "The log or the backup has not answered in time."),
      },
    ],
    on: {
      "keeper-answered"({ id, answer }) {
        const request = open.take(id);
        if (typeof answer !== "string") request?.answer(jsonAnswer(200, answer));
        else if (request !== undefined) refuse([request], answer);
      },
      stop: () =>
        refuse(
          open.takeWhile(() => true),
          "This node stops.",
        ),
    },
  };
}

/** The addresses of authorities may hold a password, so they stay out of the answer. */
function checkpointsIn(head: Readonly<Record<string, string>>): object {
  const text = head["settings/checkpoints"];
  const hasLog = head.checkpoint !== undefined;
  if (text === undefined) return { hasLog, isServed: false, authorities: 0 };
  const { timestamp, policy } = fieldsOf(JSON.parse(text));
  return { hasLog, isServed: true, authorities: Array.isArray(timestamp) ? timestamp.length : 0, policy };
}
