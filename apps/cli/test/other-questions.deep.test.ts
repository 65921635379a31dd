import { test } from "vitest";
import { expectOnlyTrueAnswers } from "./other-questions.js";

test("only the answer to the auditor's own question passes", () => expectOnlyTrueAnswers(60));
