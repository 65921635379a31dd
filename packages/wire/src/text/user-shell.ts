/** Writes commands for the shell that has started this program, so that people can paste them. */
import { safeText, shellWord } from "./safe-text.js";

export interface UserShell {
  readonly name: "sh" | "cmd" | "PowerShell";
  /** Quotes text as one word. On Windows a control character cannot be typed, and is only shown. */
  word(text: string): string;
  /** The lines that set these variables for the next commands. */
  setVariables(variables: Readonly<Record<string, string>>): string[];
  /** One line that runs the command with this variable, and does not leave it set. */
  withVariable(name: string, value: string, command: string): string;
}

const PLAIN_ON_WINDOWS = /^[\w./:\\+][\w./:\\+-]*$/;

const SH: UserShell = {
  name: "sh",
  word: shellWord,
  setVariables: (variables) => [`export ${lines(variables, (name, value) => `${name}=${shellWord(value)}`).join(" ")}`],
  withVariable: (name, value, command) => `${name}=${shellWord(value)} ${command}`,
};

const CMD: UserShell = {
  name: "cmd",
  // A program takes a backslash before a quote as an escape, and two quotes as one.
  word: (text) =>
    PLAIN_ON_WINDOWS.test(text) ? text : `"${withoutVariables(safeText(text).replace(/(\\*)("|$)/g, "$1$1$2$2"))}"`,
  setVariables: (variables) => lines(variables, setInCmd),
  // A space before `&` would become a part of the value.
  withVariable: (name, value, command) => `${setInCmd(name, value)}& ${command} & set ${name}=`,
};

const POWERSHELL: UserShell = {
  name: "PowerShell",
  word: (text) => (PLAIN_ON_WINDOWS.test(text) ? text : verbatim(text)),
  setVariables: (variables) => lines(variables, (name, value) => `$env:${name} = ${verbatim(value)}`),
  withVariable: (name, value, command) => `$env:${name} = ${verbatim(value)}; ${command}; $env:${name} = $null`,
};

/**
 * Windows does not say which shell a person uses. Git's shell sets `MSYSTEM`, and cmd sets
 * `PROMPT`. But npm also starts cmd for a person in PowerShell, which has then added the person's
 * own modules.
 */
export function userShell({
  platform,
  env,
}: {
  platform: string;
  env: Readonly<Record<string, string | undefined>>;
}): UserShell {
  const { MSYSTEM, PROMPT, PSModulePath = "", npm_config_user_agent: manager } = env;
  if (platform !== "win32" || MSYSTEM) return SH;
  const isBelowPowerShell = manager !== undefined && /\\Users\\[^;]*PowerShell\\Modules/i.test(PSModulePath);
  return PROMPT === undefined || isBelowPowerShell ? POWERSHELL : CMD;
}

/** Quotes would become a part of the value. */
function setInCmd(name: string, value: string): string {
  return `set ${name}=${safeText(value).replace(/[\^&|<>()"%]/g, "^$&")}`;
}

/**
 * cmd expands `%NAME%` also within quotes. A caret inside the name stops it from matching a
 * variable.
 */
function withoutVariables(quoted: string): string {
  return quoted.replace(/(\\*)%/g, '$1$1"^%"');
}

/** PowerShell also takes typographic quotes for plain ones. */
function verbatim(text: string): string {
  return `'${safeText(text).replace(/['\u2018-\u201b]/g, "$&$&")}'`;
}

function lines(variables: Readonly<Record<string, string>>, line: (name: string, value: string) => string): string[] {
  return Object.entries(variables).map(([name, value]) => line(name, value));
}
