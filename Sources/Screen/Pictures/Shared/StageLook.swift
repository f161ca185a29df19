import RaftLessons
import RaftSimulation

/// What the pictures show on a lesson's stage. They leave out every detail that the page does not talk about.
struct StageLook: Hashable, Sendable {
  var showsTimers: Bool = false
  var showsTerms: Bool = false
  /// Whether the logs show the leader's next and match index for each follower.
  var showsProgress: Bool = false
  var showsSelection: Bool = false
  /// False in presenter mode, where the user types commands and does not choose messages in the picture.
  var isLesson: Bool = true
  /// Messages that are in flight, but belong to a later page.
  var hiddenMessages: Set<MessageNumber> = []
  /// False at the start and the end of a page, where the loss belongs to the previous page or is only the last of several.
  var showsLatestLoss: Bool = true
  var readouts: PageReadouts?
  var linkMarks: [LinkMark] = []
  var namesFollowers: Bool = false
  /// The event after which the page starts. Older messages are left out while they are blocked.
  var firstEvent: Int?
  /// The stores leave out the reads that were answered up to this event.
  var lastHiddenReadEvent: Int = 0

  /// Presenter mode on a small screen.
  static let presenting = StageLook(showsTimers: true, showsTerms: true, showsSelection: true, isLesson: false)
}
