import { expect, test } from "vitest";
import { chooseConnection, type Path } from "./route.js";

const path = (name: string, confirmed = false): Path & { name: string } => ({ name, confirmed });
const none = { accepted: undefined, dialled: undefined, claimed: undefined, probationOver: false };

test("the peer's connection is used once ours is confirmed or gone, or after the probation", () => {
  const accepted = path("accepted");
  const dialled = path("dialled");
  expect(chooseConnection({ ...none, accepted }, false)).toBe(accepted);
  expect(chooseConnection({ ...none, accepted, dialled }, false)).toBe(dialled);
  expect(chooseConnection({ ...none, accepted, dialled, probationOver: true }, false)).toBe(accepted);
  expect(chooseConnection({ ...none, accepted, dialled: path("dialled", true) }, false)).toBe(accepted);
});

test("a connection without proof is used only if there is no other", () => {
  const claimed = path("claimed", true);
  const dialled = path("dialled");
  expect(chooseConnection({ ...none, claimed }, false)).toBe(claimed);
  expect(chooseConnection({ ...none, claimed, dialled }, false)).toBe(dialled);
  expect(chooseConnection({ ...none, claimed, dialled, probationOver: true }, false)).toBe(dialled);
  expect(chooseConnection({ ...none, claimed, accepted: path("accepted") }, false)?.name).toBe("accepted");
});

test("a large frame takes only a confirmed connection, and no claimed one if there is another", () => {
  const accepted = path("accepted", true);
  const dialled = path("dialled", true);
  const claimed = path("claimed", true);
  expect(chooseConnection({ ...none, accepted, dialled, claimed }, true)).toBe(accepted);
  expect(chooseConnection({ ...none, accepted: path("accepted"), dialled }, true)).toBe(dialled);
  expect(chooseConnection({ ...none, dialled: path("dialled"), claimed }, true)).toBeUndefined();
  expect(chooseConnection({ ...none, claimed }, true)).toBe(claimed);
  expect(chooseConnection({ ...none, claimed: path("claimed") }, true)).toBeUndefined();
});
