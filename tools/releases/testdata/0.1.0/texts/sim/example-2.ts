import { registersSubject, simulate } from "@sealane/sim";

const report = simulate({ seed: 7, nodes: 3, durationMs: 5_000, subject: registersSubject() });
if (report.violation !== undefined) throw new Error(report.violation.message);
if (report.operations.ok === 0) throw new Error("clients were answered");
