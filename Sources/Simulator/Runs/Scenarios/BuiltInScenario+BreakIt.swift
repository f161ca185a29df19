extension BuiltInScenario {
  /// Scenarios that show what goes wrong when a safety rule is disabled. Each is either a minimized counterexample found by a search or,
  /// where the search cannot reach the failure, a scenario written for the purpose.
  static let breakIt: [BuiltInScenario] = (fastTrackRules + raftRules).map { BuiltInScenario("break-\($0)", in: .breakIt) }

  private static let fastTrackRules: [String] = [
    "m1", "m2", "m3", "m4", "m5", "m6", "m7", "m8", "m8b", "m9", "m10", "m11", "m12", "m14", "m15", "m16", "m17", "m18", "m19", "m20",
    "m21", "m22", "m22b-append", "m22b-snapshot", "m22b-stored", "m22c", "m22d-drop", "m22d-wipe", "m23", "m24", "m25", "m26", "m26-fast",
    "m26-two-lives", "fast-despite-inherited-conf-change", "former-slot-content-wins", "older-writes-count-by-index",
    "repeated-grant-without-hints", "election-shares-fast-commit",
  ]

  private static let raftRules: [String] = [
    "older-terms-committed-by-count", "vote-forgotten", "logs-not-compared", "acknowledgement-before-durable", "reads-unconfirmed",
    "commit-by-union", "inherited-conf-changes-forgotten",
  ]
}
