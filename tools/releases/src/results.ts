/**
 * Exported types whose values only the library makes. A program gets one, and may pass it on to
 * another function. So these types may gain fields, although they are arguments too. Do not list a
 * type that programs write or implement, such as `CryptoSuite`. The list does not count where a
 * program's own function returns the type.
 */
export const RESULTS: ReadonlySet<string> = new Set([
  // What a node says about itself and its service.
  ...["Consortium", "GovernanceState", "MissingNode", "NetworkNode", "NetworkState", "NodeState", "OpenAction"],
  ...["NodeEvent", "QueueState", "UpgradeState", "Vitals", "Voting"],
  // Nodes and applications.
  ...["App", "AuthenticationContext", "Index", "IndexedMap", "MapHandle", "MigrationContext", "RunningNode"],
  // What was read from a ledger or a certificate.
  ...["Certificate", "DecodedEntry", "DecodedSnapshot", "RestorePlan", "SignatureRecord"],
  // What a client has verified.
  ...["VerifiedReceipt"],
  // What a simulation has found.
  ...["FoundFailure", "Recording", "Report", "Violation"],
]);

/** Programs implement these for their tests, also in a release where no function takes one. */
export const IMPLEMENTED: ReadonlySet<string> = new Set(["Client"]);
