import { expect, test } from "vitest";
import { compareLists, parseLists } from "./lists.js";

const OLD = `command sealane get
flag sealane get --url: takes a value; required
flag sealane get --wait: takes a value; default 5
route GET /tx/*
error lost: status 503; retryable
`;

test.each([
  ["a new flag", "route", "flag sealane get --json: takes no value\nroute", []],
  ["a flag that becomes optional", "; required", '; default "a"', []],
  ["a new command", "route", "command sealane put\nflag sealane put --url: required\nroute", []],
  ["a renamed flag", "--wait", "--pause", ["flag sealane get --wait"]],
  ["another default", "default 5", "default 6", ["flag sealane get --wait"]],
  ["a required flag", "route", "flag sealane get --key: required\nroute", ["flag sealane get --key"]],
  ["a renamed command", /sealane get/g, "sealane read", ["command sealane get"]],
  ["a removed route", "route GET /tx/*\n", "", ["route GET /tx/*"]],
  ["another status", "503", "504", ["error lost"]],
])("%s", (_, from, to, places) => {
  const breaks = compareLists(parseLists(OLD), parseLists(OLD.replace(from, to)));
  expect(breaks.map(({ place }) => place)).toEqual(places);
});
