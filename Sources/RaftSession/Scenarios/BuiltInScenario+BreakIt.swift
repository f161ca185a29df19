extension BuiltInScenario {
  /// Scenarios that show what goes wrong when a safety rule is disabled. Each is either a minimized counterexample found by a search or,
  /// where the search cannot reach the failure, a scenario written for the purpose.
  static let breakIt: [BuiltInScenario] =
    [
      BuiltInScenario("break-m1", PackageResources.break_m1_fastraft, .breakIt),
      BuiltInScenario("break-m2", PackageResources.break_m2_fastraft, .breakIt),
      BuiltInScenario("break-m3", PackageResources.break_m3_fastraft, .breakIt),
      BuiltInScenario("break-m4", PackageResources.break_m4_fastraft, .breakIt),
      BuiltInScenario("break-m5", PackageResources.break_m5_fastraft, .breakIt),
      BuiltInScenario("break-m6", PackageResources.break_m6_fastraft, .breakIt),
      BuiltInScenario("break-m7", PackageResources.break_m7_fastraft, .breakIt),
      BuiltInScenario("break-m8", PackageResources.break_m8_fastraft, .breakIt),
      BuiltInScenario("break-m8b", PackageResources.break_m8b_fastraft, .breakIt),
      BuiltInScenario("break-m9", PackageResources.break_m9_fastraft, .breakIt),
      BuiltInScenario("break-m10", PackageResources.break_m10_fastraft, .breakIt),
      BuiltInScenario("break-m11", PackageResources.break_m11_fastraft, .breakIt),
      BuiltInScenario("break-m12", PackageResources.break_m12_fastraft, .breakIt),
      BuiltInScenario("break-m14", PackageResources.break_m14_fastraft, .breakIt),
      BuiltInScenario("break-m15", PackageResources.break_m15_fastraft, .breakIt),
      BuiltInScenario("break-m16", PackageResources.break_m16_fastraft, .breakIt),
      BuiltInScenario("break-m17", PackageResources.break_m17_fastraft, .breakIt),
      BuiltInScenario("break-m18", PackageResources.break_m18_fastraft, .breakIt),
      BuiltInScenario("break-m19", PackageResources.break_m19_fastraft, .breakIt),
      BuiltInScenario("break-m20", PackageResources.break_m20_fastraft, .breakIt),
      BuiltInScenario("break-m21", PackageResources.break_m21_fastraft, .breakIt),
      BuiltInScenario("break-m22", PackageResources.break_m22_fastraft, .breakIt),
      BuiltInScenario("break-m22b-append", PackageResources.break_m22b_append_fastraft, .breakIt),
      BuiltInScenario("break-m22b-snapshot", PackageResources.break_m22b_snapshot_fastraft, .breakIt),
      BuiltInScenario("break-m22b-stored", PackageResources.break_m22b_stored_fastraft, .breakIt),
      BuiltInScenario("break-m22c", PackageResources.break_m22c_fastraft, .breakIt),
      BuiltInScenario("break-m22d-drop", PackageResources.break_m22d_drop_fastraft, .breakIt),
      BuiltInScenario("break-m22d-wipe", PackageResources.break_m22d_wipe_fastraft, .breakIt),
      BuiltInScenario("break-m23", PackageResources.break_m23_fastraft, .breakIt),
      BuiltInScenario("break-m24", PackageResources.break_m24_fastraft, .breakIt),
      BuiltInScenario("break-m25", PackageResources.break_m25_fastraft, .breakIt),
      BuiltInScenario("break-m26", PackageResources.break_m26_fastraft, .breakIt),
      BuiltInScenario("break-m26-fast", PackageResources.break_m26_fast_fastraft, .breakIt),
      BuiltInScenario("break-m26-two-lives", PackageResources.break_m26_two_lives_fastraft, .breakIt),
      BuiltInScenario(
        "break-fast-despite-inherited-conf-change", PackageResources.break_fast_despite_inherited_conf_change_fastraft, .breakIt),
      BuiltInScenario("break-former-slot-content-wins", PackageResources.break_former_slot_content_wins_fastraft, .breakIt),
      BuiltInScenario("break-older-writes-count-by-index", PackageResources.break_older_writes_count_by_index_fastraft, .breakIt),
      BuiltInScenario("break-repeated-grant-without-hints", PackageResources.break_repeated_grant_without_hints_fastraft, .breakIt),
    ] + breakRaft

  /// The scenarios that disable a rule of classic Raft rather than of the fast track.
  private static let breakRaft: [BuiltInScenario] = [
    BuiltInScenario("break-older-terms-committed-by-count", PackageResources.break_older_terms_committed_by_count_fastraft, .breakIt),
    BuiltInScenario("break-vote-forgotten", PackageResources.break_vote_forgotten_fastraft, .breakIt),
    BuiltInScenario("break-logs-not-compared", PackageResources.break_logs_not_compared_fastraft, .breakIt),
    BuiltInScenario("break-acknowledgement-before-durable", PackageResources.break_acknowledgement_before_durable_fastraft, .breakIt),
    BuiltInScenario("break-reads-unconfirmed", PackageResources.break_reads_unconfirmed_fastraft, .breakIt),
    BuiltInScenario("break-commit-by-union", PackageResources.break_commit_by_union_fastraft, .breakIt),
    BuiltInScenario("break-inherited-conf-changes-forgotten", PackageResources.break_inherited_conf_changes_forgotten_fastraft, .breakIt),
  ]
}
