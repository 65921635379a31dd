/** Draws 60 services. The answer to one query must not pass for another query. */
import { test } from "vitest";
import { expectOnlyTrueAnswers } from "./other-questions.js";

test("only the answer to the auditor's own question passes", () => expectOnlyTrueAnswers(60));
