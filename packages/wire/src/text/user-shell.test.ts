import { expect, test } from "vitest";
import { userShell } from "./user-shell.js";

const MODULES = "C:\\Users\\ada\\Documents\\WindowsPowerShell\\Modules;C:\\Program Files\\WindowsPowerShell\\Modules";
const onWindows = (env) => userShell({ platform: "win32", env });
const [cmd, powerShell] = [onWindows({ PROMPT: "$P$G" }), onWindows({})];

test.each([
  [
    { PROMPT: "$P$G", PSModulePath: "C:\\Program Files\\WindowsPowerShell\\Modules", npm_config_user_agent: "npm" },
    "cmd",
  ],
  [{ PROMPT: "$P$G", PSModulePath: MODULES }, "cmd"],
  [{ PROMPT: "$P$G", PSModulePath: MODULES, npm_config_user_agent: "npm" }, "PowerShell"],
  [{ PSModulePath: MODULES }, "PowerShell"],
  [{ MSYSTEM: "MINGW64", PROMPT: "$P$G" }, "sh"],
])("%j on Windows means %s", (env, name) => {
  expect(onWindows(env).name).toBe(name);
  expect(userShell({ platform: "darwin", env }).name).toBe("sh");
});

test.each([
  ["C:\\data\\service.pem", "C:\\data\\service.pem", "C:\\data\\service.pem"],
  ["C:\\Ada Lovelace\\", '"C:\\Ada Lovelace\\\\"', "'C:\\Ada Lovelace\\'"],
  ['{"a":1}', '"{""a"":1}"', `'{"a":1}'`],
  ["%PATH% & $(calc)", '""^%"PATH"^%" & $(calc)"', "'%PATH% & $(calc)'"],
  ["Ada's’", `"Ada's’"`, "'Ada''s’’'"],
  ["a\nb", '"a\\u000ab"', "'a\\u000ab'"],
  ["", '""', "''"],
])("%j is one word", (text, ...words) => {
  expect([cmd.word(text), powerShell.word(text)]).toEqual(words);
});

test("each shell sets variables in its own way", () => {
  const variables = { A: "1", B: "R&D (old)" };
  expect(userShell({ platform: "linux", env: {} }).setVariables(variables)).toEqual(["export A=1 B='R&D (old)'"]);
  expect(cmd.setVariables(variables)).toEqual(["set A=1", "set B=R^&D ^(old^)"]);
  expect(powerShell.setVariables(variables)).toEqual(["$env:A = '1'", "$env:B = 'R&D (old)'"]);
});

test("a variable for one command does not stay set", () => {
  const shells = [userShell({ platform: "linux", env: {} }), cmd, powerShell];
  expect(shells.map((shell) => shell.withVariable("A", "R&D", "run"))).toEqual([
    "A='R&D' run",
    "set A=R^&D& run & set A=",
    "$env:A = 'R&D'; run; $env:A = $null",
  ]);
});
