/// The registry of the dialogs and the race, whose keys are apart from the global table.
package enum Components {
  static let all: [ComponentKind] = [
    ActionsOverlay.kind, AnswersOverlay.kind, LogsPrompt.kind, BranchesOverlay.kind, ComparisonOverlay.kind, GalleryOverlay.kind,
    HelpOverlay.kind,
    InspectorOverlay.kind, ProgressOverlay<ChangeSearchJob>.kind, RequestsOverlay.kind, ClientHistoryOverlay.kind,
    LinksOverlay.kind, MembersOverlay.kind, MenuOverlay.kind, NewClusterOverlay.kind, PartitionOverlay.kind,
    PromptOverlay.kind,
    ConfirmationOverlay.kind,
    ForecastOverlay.kind, StagingOverlay.kind,
    RaceMode.kind,
    RecoveryOverlay.kind, RulesOverlay.kind,
    ShareOverlay.kind, TextOverlay.kind, ThemesOverlay.kind, TraceRunsOverlay.kind, WhyOverlay.kind,
  ]

  /// The names of all components. Tests use this set to check that every component is tested.
  package static var names: Set<String> { Set(all.map { $0.place }) }
}
