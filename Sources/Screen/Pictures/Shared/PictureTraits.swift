/// How the pictures present a run. The mode chooses; the defaults are those of free play.
package struct PictureTraits: Hashable, Sendable {
  /// Whether the waves are numbered. Otherwise the text counts the delays.
  var numbersDelays: Bool = true
  /// Whether messages have the Raft paper's names, where it has one.
  package var prefersPaperNames: Bool = false
  /// Whether heartbeats and late acknowledgements are drawn like other messages.
  var showsBookkeeping: Bool = false
  /// Whether finished elections, commits and answers stay in view for a text to discuss.
  var keepsOutcomes: Bool = false
  /// Whether timers, progress and clients appear when they matter. Otherwise ``StageLook`` says which do.
  var choosesDetails: Bool = true
  /// Whether the picture reports a violation, because there is no status line.
  var reportsViolations: Bool = false
  /// Whether the nodes and the messages take any room that the page leaves.
  var fillsRoom: Bool = false
  /// Whether messages are selected in the picture, without the focus on their pane.
  package var selectsMessages: Bool = false

  package static let freePlay = PictureTraits()
  package static let lesson = PictureTraits(
    numbersDelays: false, prefersPaperNames: true, showsBookkeeping: true, keepsOutcomes: true, choosesDetails: false,
    reportsViolations: true, fillsRoom: true, selectsMessages: true)
}
