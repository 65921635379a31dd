import { test } from "vitest";
import { DATABASES, expectOneEventEach } from "./kills.js";

test.each(Object.keys(DATABASES))("each committed change has exactly one event after 20 kills: %s", (name) =>
  expectOneEventEach(name, 20),
);
