import { NodeId } from "@sealane/wire";
import { describe, expect, it } from "vitest";
import { OwnStanding } from "./standing.js";

const own = NodeId.parse("a".repeat(64));
const other = NodeId.parse("b".repeat(64));

function replica(over: Partial<ConstructorParameters<typeof OwnStanding>[1]> = {}) {
  return { role: "backup", activeNodes: [own, other], retirementPhase: undefined, ...over } as const;
}

describe("OwnStanding", () => {
  it("is joining until a configuration in force contains this node", () => {
    expect(new OwnStanding(own, replica({ activeNodes: [other] })).phase).toBe("joining");
    expect(new OwnStanding(own, replica()).phase).toBe("active");
  });

  it("is a spare only while no configuration contains this node", () => {
    expect(new OwnStanding(own, replica({ activeNodes: [other] }), () => true)).toMatchObject({
      phase: "spare",
      isSpare: true,
    });
    expect(new OwnStanding(own, replica(), () => true)).toMatchObject({ phase: "active", isSpare: false });
  });

  it("is retiring from the removal until the service no longer needs the node", () => {
    for (const retirementPhase of ["ordered", "signed", "completed"] as const) {
      const standing = new OwnStanding(own, replica({ retirementPhase }));
      expect([standing.phase, standing.isRetired]).toEqual(["retiring", false]);
    }
    const gone = new OwnStanding(own, replica({ retirementPhase: "retired-committed", role: "none" }));
    expect([gone.phase, gone.isRetired, gone.wasRemoved]).toEqual(["retired", true, false]);
  });

  it("shows a pre-vote as a campaign", () => {
    expect(new OwnStanding(own, replica({ role: "pre-vote-candidate" })).role).toBe("candidate");
    expect(new OwnStanding(own, replica({ role: "candidate" })).role).toBe("candidate");
  });

  it("is retired for good once other nodes say so, whatever its own log says", () => {
    const standing = new OwnStanding(own, replica({ role: "primary" }));
    standing.handleRemoved();
    expect([standing.role, standing.phase, standing.isRetired, standing.wasRemoved]).toEqual([
      "none",
      "retired",
      true,
      true,
    ]);
  });
});
