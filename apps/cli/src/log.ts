/** The log of a running node, on stderr: lines for people, or JSON for a log system. */
import type { Logger } from "@sealane/monitor";
import { safeText } from "@sealane/wire";
import type { Io } from "./io.js";

export const LOG_LEVELS = ["info", "warn", "error"] as const;
export type LogLevel = (typeof LOG_LEVELS)[number];

/** @param least - Lines below this level are left out. */
export async function makeLogger(io: Io, least: LogLevel, asJson: boolean): Promise<Logger> {
  if (asJson) {
    const { pino, stdTimeFunctions } = await import("pino");
    const formatters = { level: (level: string) => ({ level }) };
    const options = { level: least, timestamp: stdTimeFunctions.isoTime, formatters };
    const logger: Logger = pino(options, { write: (line) => io.warnLine(safeText(line.trimEnd())) });
    return logger;
  }
  const lineOf = (level: LogLevel) => (_fields: object, message: string) => {
    if (LOG_LEVELS.indexOf(level) < LOG_LEVELS.indexOf(least)) return;
    // Only a stack continues on further lines. They are indented, so none looks like a new message.
    const lines = message.split(/\n(?= {4}at )/);
    io.warnLine(`sealane: ${lines.map(safeText).join("\n")}`);
  };
  return { info: lineOf("info"), warn: lineOf("warn"), error: lineOf("error") };
}
