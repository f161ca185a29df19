import RaftSimulation

/// What the pictures show on a lesson's stage. They leave out every detail that the page does not talk about.
struct StageLook: Hashable, Sendable {
  var showsTimers: Bool = false
  var showsTerms: Bool = false
  /// Whether the logs show the leader's next and match index for each follower.
  var showsProgress: Bool = false
  var showsSelection: Bool = false
  /// Messages that are in flight, but belong to a later page.
  var hiddenMessages: Set<MessageNumber> = []
}
