import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { SHARED } from "@sealane/test-support/shared";
import { describe, expect, test } from "vitest";
import { parseScenario } from "../../src/scenario/parse.js";
import { runScenario } from "../../src/scenario/run.js";
import { expectedTranscript, Transcript } from "../../src/scenario/transcript.js";

const OWN = fileURLToPath(new URL("../../../consensus/scenarios", import.meta.url));

describe.each([
  ["public", join(SHARED, "raft-scenarios")],
  ["own", OWN],
])("the %s scenario files", (_, folder) => {
  if (!existsSync(folder)) {
    test.skip("outside data: raft-scenarios", () => {});
    return;
  }
  const files = readdirSync(folder).filter((name) => !name.endsWith(".md"));
  describe.each(files)("%s", (name) => {
    const text = readFileSync(join(folder, name), "utf8");
    test("passes with the shortest, the longest and random election timers", () => {
      runScenario(text, { random: () => 0 });
      runScenario(text, { random: (max) => max });
      for (const seed of [1, 2, 3]) runScenario(text, { seed });
    });
    if (folder === OWN) {
      test("starts with a comment, and matches its expected transcript", () => {
        const transcript = new Transcript();
        runScenario(text, { observers: [transcript] });
        expect(text).toMatch(/^# .{40}/);
        expect(transcript.text).toBe(expectedTranscript(text));
      });
    }
  });
});

test("Sealane has at least 40 scenarios of its own", () => {
  expect(readdirSync(OWN).filter((name) => !name.endsWith(".md")).length).toBeGreaterThanOrEqual(40);
});

describe("the scenario language", () => {
  const start = "start_node,0\nemit_signature,2\n";

  test("drops comments and trailing blanks, and ends at ====", () => {
    expect(parseScenario("a,b c # d\n\n  \nreplicate,2,x y\n====\nz")).toEqual([
      { line: 1, name: "a", fields: ["b c"] },
      { line: 4, name: "replicate", fields: ["2", "x y"] },
    ]);
  });

  test.each([
    ["an unknown command", `${start}nonsense\n`, 3],
    ["a wrong number of fields", "start_node\n", 1],
    ["a view without a primary", `${start}emit_signature,3\n`, 3],
    ["a failed assertion", `${start}assert_commit_idx,0,3\n`, 3],
    ["another last transaction", `${start}assert_last_txid,0,3.2\n`, 3],
    ["a primary that is taken for a candidate", `${start}assert_is_candidate,0\n`, 3],
    ["a new node that is taken for a primary", `${start}trust_node,2,1\nassert_is_primary,1\n`, 4],
    ["two nodes that cannot agree", `${start}trust_node,2,1\ndisconnect,0,1\nassert_loop_sync,1,0,1\n`, 5],
    ["an absent detail", `${start}assert_!detail,0,retirement_phase,Ordered\n`, 3],
    ["a file that ends without a primary", "create_new_node,0\n", 0],
    ["a node that exists already", `${start}trust_node,2,0\n`, 3],
  ])("reports %s with its line", (_, text, line) => {
    expect(() => runScenario(text)).toThrow(expect.objectContaining({ name: "ScenarioError", line }));
  });

  test("`nodes` creates nodes that know each other without an entry", () => {
    runScenario(`nodes,0,1,2
connect,0,1
connect,0,2
connect,1,2
periodic_one,0,100
dispatch_all
assert_detail,0,current_view,1
replicate,1,a
emit_signature,1
periodic_one,0,10
dispatch_all
periodic_one,0,10
dispatch_all
assert_commit_idx,1,2`);
  });

  test("prints states, logs and messages", () => {
    const printed = runScenario(
      `${start}trust_node,2,1\nstate_all\nsummarise_log,0\nsummarise_messages,0,1\nshuffle_all\n`,
    );
    expect(printed).toEqual([
      "0: leadership P membership A @2.3 (committed 2)",
      "1: leadership ? membership A @0.0 (committed 0)",
      "0: 2.1 [2.2] 2.3",
      "0->1: AE(t2, (2.2, 2.2])",
    ]);
  });
});
