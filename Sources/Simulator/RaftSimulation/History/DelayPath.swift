import Raft

/// What a client waited for: the messages that followed one another from its request to a later event, and the timers between them.
package struct DelayPath: Hashable, Sendable {
  package struct Step: Hashable, Sendable {
    /// Nil for a timer.
    package let message: MessageKind?
    package let event: Int
    /// When the message arrived or the timer fired, in microseconds.
    package let time: UInt64

    /// Whether it is a timer or begins an election, which a user can start without one. Neither runs beside the path to an earlier commit.
    fileprivate var beginsAnew: Bool { message == nil || message == .vote || message == .preVote }
  }

  package var steps: [Step] = []

  /// The number of message delays.
  package var count: Int { steps.count { $0.message != nil } }

  package var hasTimer: Bool { steps.contains { $0.message == nil } }

  /// The path to a commit, followed by what this path adds to it.
  ///
  /// The chain that tells the client's node can bypass the commit, for example through the election of a node that knew nothing of it. The
  /// client has waited for the commit all the same.
  func continuing(_ commit: DelayPath, madeIn event: Int) -> DelayPath {
    let sharedCount = zip(steps, commit.steps).prefix { $0 == $1 }.count
    if sharedCount == commit.steps.count { return self }
    let deliveries = steps.indices.filter { steps[$0].message != nil }
    let laterBeginning = steps.firstIndex { $0.beginsAnew && $0.event > event }
    var start = laterBeginning ?? steps.firstIndex { $0.event > event } ?? steps.count
    if deliveries.count >= commit.count {
      let afterSameCount = commit.count == 0 ? sharedCount : deliveries[commit.count - 1] + 1
      start = min(laterBeginning ?? steps.count, afterSameCount)
    }
    return DelayPath(steps: commit.steps + steps[start...])
  }
}
