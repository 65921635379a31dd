/**
 * Takes sessions at the port for clients (docs/spec/node.md §6). Each one is a WebSocket (RFC
 * 6455). The node's core reads and writes the messages.
 *
 * A client that does not read must not fill this node's memory. When too much waits for it, this
 * node stops reading from it, and the core holds its replies back.
 */
import type { IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import {
  LAST_COMMIT,
  SESSION_END,
  SESSION_MESSAGE_BYTES_MAX,
  SESSION_PATH,
  SESSION_PROTOCOL,
} from "@sealane/wire/session";
import { type RawData, type WebSocket, WebSocketServer } from "ws";
import { malformed, RequestError } from "../../base/errors.js";
import { type ClientConnection, refusal } from "../../base/request.js";
import { parseTarget } from "../../base/routing.js";
import { type ApiGuests, type GuestSession, SHORT_BODY_BYTES } from "./api-guests.js";
import { callerOf, certificateEndMs, refuseForeignPage } from "./caller.js";
import type { WebPages } from "./web-pages.js";

/** A client has stopped reading when this many bytes wait in this process. */
const UNSENT_BYTES_MAX = 256 * 1024;
/** A client has this many ms to confirm the end of its session. */
const CLOSE_TIMEOUT_MS = 1_000;
/** The number of pieces in which a message may arrive. Each costs more memory than its bytes. */
const PIECES_MAX = 4_096;
/** RFC 6455 §5.2: a client's frame has two bytes and a mask before its data. */
const CONTROL_HEAD_BYTES = 6;

/** A constant, because the types of `ws` do not know `closeTimeout` and refuse it in a literal. */
const WEBSOCKET = {
  noServer: true,
  clientTracking: false,
  // Compressing a message costs more than the rest of its calls.
  perMessageDeflate: false,
  skipUTF8Validation: true, // a session has no text
  maxPayload: SESSION_MESSAGE_BYTES_MAX,
  maxFragments: PIECES_MAX,
  maxBufferedChunks: PIECES_MAX,
  closeTimeout: CLOSE_TIMEOUT_MS,
  handleProtocols: () => SESSION_PROTOCOL,
};

/** The client's end of a session. */
export interface SessionLink {
  send(message: Uint8Array): void;
  /** @param code - One of `SESSION_END`. */
  end(code: number, reason: string): void;
}

/** The node's end of a session. */
export interface OpenSession {
  /** Whether the node works on a call. */
  readonly isBusy: boolean;
  /** @param message - The node may keep it. */
  handleMessage(message: Uint8Array): void;
  /** The client does not read what the node sends, or reads again. */
  handleBlocked(isBlocked: boolean): void;
  handleClosed(): void;
}

/** @returns undefined if the node takes no sessions now. */
export type SessionOpener = (caller: ClientConnection, link: SessionLink) => OpenSession | undefined;

export interface SessionHandlers {
  readonly openSession: SessionOpener;
  /** Returns the id of the node's last committed transaction. */
  readonly lastCommit?: () => string | undefined;
  /** Throws a `RequestError` to refuse a session before it opens. The client then uses requests. */
  readonly checkSession?: () => void;
}

/**
 * Makes the listener for requests to upgrade a connection.
 * @param silenceMs - When nothing has moved for so long, a client must show that it is there.
 * @param pages - Given at the port for web pages.
 */
export function sessionServer(
  guests: ApiGuests,
  { openSession: open, lastCommit, checkSession }: SessionHandlers,
  silenceMs: number,
  pages: WebPages | undefined,
) {
  const server = new WebSocketServer(WEBSOCKET);
  server.on("headers", (lines) => {
    const txId = lastCommit?.();
    if (txId !== undefined) lines.push(`${LAST_COMMIT}: ${txId}`);
  });
  return (incoming: IncomingMessage, socket: Socket, head: Buffer): void => {
    socket.on("error", () => {}); // A broken connection also closes, and only that matters.
    try {
      checkUpgrade(incoming, pages);
      checkSession?.();
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      const { status, body } = refusal(error);
      const headers = `connection: close\r\ncontent-type: application/json\r\ncontent-length: ${body.length}`;
      socket.once("finish", () => socket.destroy()); // otherwise the client could keep it half open
      socket.end(Buffer.concat([Buffer.from(`HTTP/1.1 ${status} Refused\r\n${headers}\r\n\r\n`), body]));
      return;
    }
    server.handleUpgrade(incoming, socket, head, (webSocket) => {
      guests.handleRequest(socket);
      const link = linkOf(webSocket, socket, guests, certificateEndMs(incoming), silenceMs);
      const session = open(callerOf(incoming, pages), link);
      if (session === undefined) link.end(SESSION_END.stopping, "This node takes no sessions now. Use another node.");
      else link.begin(session);
    });
  };
}

/** @throws RequestError `not-found`, `forbidden`, `malformed`. */
function checkUpgrade(incoming: IncomingMessage, pages: WebPages | undefined): void {
  const { url = "", headers } = incoming;
  if (parseTarget(url).path !== SESSION_PATH) {
    throw new RequestError("not-found", `This path takes no WebSocket. Open one at ${SESSION_PATH}.`);
  }
  refuseForeignPage(incoming, pages);
  const protocols = headers["sec-websocket-protocol"]?.split(",") ?? [];
  if (!protocols.some((protocol) => protocol.trim() === SESSION_PROTOCOL)) {
    throw malformed(`A session needs a WebSocket with the subprotocol ${SESSION_PROTOCOL}.`);
  }
}

/** @param endMs - The client's certificate proves nothing after this time of day. */
function linkOf(webSocket: WebSocket, socket: Socket, guests: ApiGuests, endMs: number, silenceMs: number) {
  let session: OpenSession | undefined;
  let isBlocked = false;
  /** This node has sent a ping, and nothing has come since. */
  let isAsked = false;
  /** Bytes of a message that is not complete. */
  let unfinishedBytes = 0;
  webSocket.on("error", () => {}); // The WebSocket closes by itself.
  const guest: GuestSession = {
    remoteAddress: socket.remoteAddress,
    get isBusy() {
      return session?.isBusy === true;
    },
    giveWay: () =>
      end(SESSION_END.overloaded, "This node has too many sessions. Use another node, or try again later."),
  };

  function begin(opened: OpenSession): void {
    session = opened;
    guests.admitSession(guest);
    webSocket.on("message", handleMessage);
    // A ping or pong can come between the pieces of a message. It is not kept.
    const dropControl = (data: Buffer): void => {
      unfinishedBytes -= CONTROL_HEAD_BYTES + data.length;
    };
    webSocket.on("ping", dropControl);
    webSocket.on("pong", (data) => {
      isAsked = false;
      dropControl(data);
    });
    webSocket.once("close", () => {
      guests.leaveSession(guest);
      opened.handleClosed();
    });
    // This runs before the listener of the WebSocket, which may find the end of a message.
    socket.prependListener("data", (chunk: Buffer) => {
      const before = unfinishedBytes;
      unfinishedBytes += chunk.length;
      if (before <= SHORT_BODY_BYTES && unfinishedBytes > SHORT_BODY_BYTES) guests.admitBody(guest);
    });
    socket.on("timeout", handleSilence);
    socket.setTimeout(silenceMs);
  }

  function send(message: Uint8Array): void {
    if (endsWithCertificate()) return;
    webSocket.send(message);
    if (isBlocked || socket.writableLength <= UNSENT_BYTES_MAX) return;
    setBlocked(true);
    socket.once("drain", () => setBlocked(false));
  }

  function end(code: number, reason: string): void {
    if (isBlocked) webSocket.terminate();
    else webSocket.close(code, reason);
  }

  function handleMessage(data: RawData): void {
    isAsked = false;
    if (unfinishedBytes > SHORT_BODY_BYTES) guests.leaveBody(guest);
    unfinishedBytes = 0;
    if (endsWithCertificate()) return;
    // The type allows for other settings of `binaryType`. By default, this is a `Buffer`.
    const { buffer, byteOffset, byteLength } = data as Buffer;
    session?.handleMessage(new Uint8Array(buffer, byteOffset, byteLength));
  }

  /** Ends the session if the client's certificate has ended. @returns whether it has. */
  function endsWithCertificate(): boolean {
    if (Date.now() < endMs) return false;
    end(SESSION_END.limit, "Your certificate has ended. Open a session with a new one.");
    return true;
  }

  function setBlocked(blocked: boolean): void {
    isBlocked = blocked;
    if (isBlocked) webSocket.pause();
    else webSocket.resume();
    guests.noteBlocked(guest, isBlocked);
    session?.handleBlocked(isBlocked);
  }

  /** Also called when the client reads nothing of a long reply. */
  function handleSilence(): void {
    if (isAsked) {
      webSocket.terminate();
      return;
    }
    isAsked = true;
    webSocket.ping();
    socket.setTimeout(silenceMs); // The ping may have to wait, and then it does not count as a move.
  }

  return { begin, send, end };
}
