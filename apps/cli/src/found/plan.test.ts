import { InvalidArgumentError } from "commander";
import { expect, test } from "vitest";
import { hostList, nameList, placesOf } from "./plan.js";

test("hosts are spelled as in a URL", () => {
  expect(hostList("A.example, 2001:DB8:0::1 [2001:db8::2]")).toEqual(["a.example", "2001:db8::1", "2001:db8::2"]);
});

test.each(["a,b", "a,b,c,d", "a:7001,b,c", "https://a,b,c", "me@a,b,c", "0.0.0.0,b,c", "10.0.1,b,c", "localhost,b,c"])(
  "the hosts %s are refused",
  (text) => expect(() => hostList(text)).toThrow(InvalidArgumentError),
);

test.each(["", "../a", "a/b", "ada,Ada"])("the members %j are refused", (text) => {
  expect(() => nameList(text)).toThrow(InvalidArgumentError);
});

test("nodes on one host count their ports up, and no two ports are the same", () => {
  const places = placesOf({ hosts: ["a", "b", "a"], nodePort: 70, apiPort: 80 });
  expect(places.map(({ node, api }) => `${node.port} ${api.port}`)).toEqual(["70 80", "70 80", "71 81"]);
  expect(() => placesOf({ nodePort: 70, apiPort: 72 })).toThrow(/overlap/);
});
