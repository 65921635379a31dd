import { expect, test } from "vitest";
import { command } from "../../test/fake-io.js";

const KEY = "3f9c1b7e5a2d4c6f8e0a1b3d5f7c9e2a";
const FINGERPRINT = "ab".repeat(32);
const SETTING = `sealane://${KEY}@127.0.0.1:1/${FINGERPRINT}`;

test.each([
  ["a cut setting", ["events", "--url", SETTING.slice(0, -1)], {}],
  ["a cut setting in the environment", ["events"], { SEALANE_URL: SETTING.slice(0, -1) }],
  ["a setting with another scheme", ["events", "--url", `https://${KEY}@127.0.0.1:1`], {}],
  ["a setting beside an address", ["events", "--url", SETTING, "--url", "https://127.0.0.1:1"], {}],
  ["a cut setting for a new node", ["join", "--data-dir", "none", `--url=${SETTING.slice(0, -1)}`], {}],
  ["a setting as a command", [SETTING], {}],
  ["a setting as a number", ["events", "--limit", SETTING], {}],
  ["a setting as a folder", ["put", "a", "1", "--data-dir", SETTING], {}],
  ["a setting as a file", ["events", "--url", SETTING], { SEALANE_USER_API_KEY: SETTING }],
])("%s is refused, and its key is not quoted", async (_, args, env) => {
  const { code, out, err } = await command(args, "", env);
  expect([code, out, err.includes(KEY.slice(0, 12))]).toEqual([2, [], false]);
});
