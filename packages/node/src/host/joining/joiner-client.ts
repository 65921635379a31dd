/** Asks a service to let this node join, until its members have voted (docs/spec/ledger.md §12). */
import { type JoinedNetwork, type JoinRequest, parseErrorAnswer, parseJoinResponse } from "@sealane/wire/api";
import type { JoinerApp } from "@sealane/wire/internal";
import { pause } from "../shared/clock.js";
import { deadline } from "../shared/deadline.js";
import { NodeError } from "../shared/errors.js";
import { RELEASE } from "../shared/release.js";
import { runsFirstRelease } from "./first-release.js";
import { type Asker, environmentOf, type NodeAnswer, NodeClient, refuseWrongService } from "./node-client.js";

/** While the answer is "pending", the node asks again after this many ms. */
const POLL_MS = 250;
/** While there is no answer, the node waits longer each time, up to this many ms. */
const RETRY_MS_MAX = 5_000;
/** One request takes at most this many ms. */
const REQUEST_TIMEOUT_MS = 10_000;
/** The largest answer, in bytes. */
const ANSWER_BYTES_MAX = 4 * 1024 * 1024;

export interface JoinOptions extends Asker {
  /** `https://host:port` of any node of the service. */
  readonly url: string;
  /** The nodes to ask in turn while `url` does not answer. */
  readonly others?: readonly string[];
  readonly request: JoinRequest;
  readonly app?: JoinerApp;
}

/**
 * Asks until the members trust this node. It tries again after any error that is not listed here.
 * @returns the secrets of the service.
 * @throws NodeError `join-refused`, `snapshot-too-old`, `wrong-service`, `aborted`.
 */
export async function joinService(options: JoinOptions): Promise<JoinedNetwork> {
  const { others = [], signal } = options;
  const urls = [options.url, ...others];
  const client = new NodeClient(options, ANSWER_BYTES_MAX);
  try {
    let isOld: boolean | undefined;
    for (let retryMs = POLL_MS, failures = 0; ;) {
      const url = urls[failures % urls.length] ?? options.url;
      isOld ??= await runsFirstRelease(url, options);
      if (isOld) throw oldService(url);
      const answer = await ask({ ...options, url }, client);
      if (typeof answer === "object") return answer;
      if (answer === "pending") retryMs = POLL_MS;
      else if (++failures % urls.length === 0) retryMs = Math.min(retryMs * 2, RETRY_MS_MAX);
      await pause(environmentOf(options).clock, retryMs, signal);
    }
  } catch (cause) {
    if (signal.aborted) throw new NodeError("aborted", "The node was stopped before the service trusted it.");
    throw cause;
  } finally {
    client.destroy();
  }
}

async function ask(options: JoinOptions, client: NodeClient): Promise<JoinedNetwork | "pending" | "unreachable"> {
  const signal = deadline(options.signal, REQUEST_TIMEOUT_MS, environmentOf(options).clock);
  const what = `ask ${options.url} to let it join`;
  try {
    const { status, json } = await send(options, client, signal);
    if (status < 300) {
      const answer = parseJoinResponse(json);
      options.problems?.worked(what);
      return answer.status === "trusted" ? answer.network : "pending";
    }
    const { error } = parseErrorAnswer(json);
    if (error.retryable) throw new Error(error.message);
    const code = error.code === "startup-seqno-old" ? "snapshot-too-old" : "join-refused";
    throw new NodeError(code, `${options.url} refused this node: ${error.message}`);
  } catch (cause) {
    if (cause instanceof NodeError || options.signal.aborted) throw cause;
    refuseWrongService(options.url, cause);
    options.problems?.missed(what, cause);
    return "unreachable";
  }
}

/**
 * Earlier releases refuse a parameter that they do not know as malformed. Then this node asks again
 * without the newest one: `app` came with 0.6.0, and the `release` of an attested node with 0.4.0.
 */
async function send({ url, request, app }: JoinOptions, client: NodeClient, signal: AbortSignal): Promise<NodeAnswer> {
  const parameters = [`formats=${RELEASE.formats}`];
  if (request.quoteInfo !== undefined) parameters.push(`release=${encodeURIComponent(RELEASE.name)}`);
  if (app !== undefined) parameters.push(`app=${encodeURIComponent(JSON.stringify(app))}`);
  for (; ; parameters.pop()) {
    const answer = await client.ask(new URL(`/node/join?${parameters.join("&")}`, url), signal, request);
    if (answer.status !== 400 || parameters.length === 1) return answer;
  }
}

function oldService(url: string): NodeError {
  const message =
    `${url} runs Sealane 0.1.0, which cannot work together with later releases. ` +
    "Stop all nodes of the service, upgrade all of them, and start them again. Then start this node again.";
  return new NodeError("join-refused", message);
}
