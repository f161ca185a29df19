import ClusterView
import Raft
import TerminalUI

/// What the pictures show on a lesson's stage. They leave out every detail that the page does not talk about.
package struct StageLook: Hashable, Sendable {
  package var showsTimers: Bool
  package var showsTerms: Bool
  /// Whether the logs show the leader's next and match index for each follower.
  package var showsProgress: Bool
  package var showsSelection: Bool
  package let traits: PictureTraits
  /// Messages that are in flight, but belong to a later page.
  package var hiddenMessages: Set<Int>
  /// Delivered votes that the last wave leaves out, because they did not count.
  package var lateVotes: Set<Int> = []
  /// False at the start and the end of a page, where the loss belongs to the previous page or is only the last of several.
  package var showsLatestLoss: Bool = true
  package var linkMarks: [LinkMark] = []
  package var namesFollowers: Bool = false
  package var showsOnlyFirstNode: Bool = false
  /// The event after which the page starts. Older messages are left out while they are blocked.
  package var firstEvent: Int?
  /// Whether the page leaves out the earlier messages that led to its own.
  package var startsAfresh: Bool = false
  package var showsTallies: Bool = true
  package var marksConflicts: Bool = true
  /// The stores leave out the reads that were answered up to this event.
  package var lastHiddenReadEvent: Int = 0
  /// The clients that a lesson's page draws.
  package var clientStates: [ClientView.State] = []
  /// Whether the page's movement has ended.
  package var isAtRest: Bool = false
  /// The rows to keep for readouts even if this page has fewer, so that the nodes stay in their places.
  package var readoutRows: Int = 0
  /// Whether some page has a picture beside the cluster, for which the board keeps room on all of them.
  package var sharesWidth: Bool = false
  /// Whether the web page's ring is as wide as it would be beside another picture.
  package var keepsSecondPlace: Bool = false
  package var widensLogs: Bool = false
  /// Whether entries are written with their terms. If not, only those are that differ in their terms.
  package var spellsTerms: Bool = true
  /// The number of log indexes to keep room for, so that the columns stay in their places.
  package var logLength: Int = 0
  /// The length of the longest value, for the same reason.
  package var valueLength: Int = 0
  /// The indexes that the text names, which stay in view.
  package var namedIndexes: ClosedRange<LogIndex>?
  /// The most that any slide of a talk names.
  package var namedIndexCount: Int = 0
  package var coloursByTerm: Bool = false
  /// Whether another page shows the nodes' terms.
  package var keepsRoomForTerms: Bool = true

  /// Presenter mode and free play on a small screen.
  package static let presenting = StageLook(showsTimers: true, showsTerms: true, showsSelection: true, traits: .freePlay)

  package init(
    showsTimers: Bool = false, showsTerms: Bool = false, showsProgress: Bool = false, showsSelection: Bool = false,
    traits: PictureTraits = .lesson,
    hiddenMessages: Set<Int> = []
  ) {
    self.showsTimers = showsTimers
    self.showsTerms = showsTerms
    self.showsProgress = showsProgress
    self.showsSelection = showsSelection
    self.traits = traits
    self.hiddenMessages = hiddenMessages
  }
}
