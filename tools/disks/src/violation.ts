export type Rule =
  /** A confirmed write is on a disk, and in the service, while one node has it intact. */
  | "no loss"
  /** A read gives what was written, and all nodes have the same committed entries. */
  | "same data"
  /** A command that succeeds has every confirmed write that its node has stored. */
  | "true success"
  /** A node stops, or refuses to start, only for damage that it cannot get over. */
  | "starts"
  /** A node reports damage, and blames no file that is intact. */
  | "true report"
  /** The service commits and all nodes catch up, unless it must wait for a damaged node. */
  | "progress"
  /** While each entry has one good copy, all nodes end with the same files, which verify. */
  | "repair"
  /** No damaged entry leaves a node, and no refusal leads to an endless resend. */
  | "quiet";

export class Violation extends Error {
  override readonly name = "Violation";
  readonly rule: Rule;

  constructor(rule: Rule, message: string) {
    super(message);
    this.rule = rule;
  }
}
