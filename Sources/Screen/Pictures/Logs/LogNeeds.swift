import ClusterView
import Raft

/// What a picture of the logs must show, and what it can do without when ``LogColumns`` runs out of width.
struct LogNeeds {
  /// Where an entry keeps its term when space is short. Entries that differ in their terms always do.
  enum TermRule {
    case nowhere
    /// Until every node knows that it is committed.
    case untilSettled
    /// Where the next entry has another term.
    case atEndOfTerm
  }

  /// The least width of a padded column.
  static let paddedWidth: Int = 9
  /// The least width of a column that has terms, but no padding.
  var unpaddedWidth: Int
  var termRule: TermRule
  /// Whether entries have their terms while there is room.
  var spellsTerms: Bool = true
  /// How many of the latest indexes are abbreviated last.
  var recentCount: Int = 0
  /// The cells that the text points at. Their indexes are abbreviated last, and stay in view.
  var highlights: Set<Highlight> = []
  /// Whether the picture is a stage's. That has a legend for shorthand: a dash for a no-op, and
  /// blocks that are only a term.
  var isOnStage: Bool = false
  /// The width that some indexes need for their tallies.
  var leastWidths: [LogIndex: Int] = [:]

  init(_ look: ClusterLook) {
    highlights = look.highlights
    guard let stage = look.stage, stage.isLesson else {
      unpaddedWidth = "classic".count
      termRule = .atEndOfTerm
      recentCount = 2
      return
    }
    unpaddedWidth = LogColumns.widthMin
    termRule = stage.showsTerms ? .untilSettled : .nowhere
    spellsTerms = stage.spellsTerms
    isOnStage = true
  }

}
