import { record } from "@sealane/sim/recording";
import { registersSubject } from "@sealane/sim/registers";

const { steps, violation } = record({ seed: 7, durationMs: 1_000, subject: registersSubject() });
if (violation !== undefined || steps.length === 0) throw new Error("expected the steps of a good run");
