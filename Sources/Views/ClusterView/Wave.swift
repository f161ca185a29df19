import Raft

/// The messages that travel together, and what the nodes did on their own just before and after.
///
/// A message belongs to the wave in which it arrives, so its effects are always in a later one. Until then, it stays with the one that sent it.
package struct Wave: Hashable, Sendable {
  var notesBefore: [BoardNote] = []
  /// In the order in which they were sent.
  package var fans: [Fan] = []
  /// The crashes of the wave's senders.
  var notesAfter: [BoardNote] = []

  package var notes: [BoardNote] { notesBefore + notesAfter }

  package var isEmpty: Bool { fans.isEmpty && notesBefore.isEmpty && notesAfter.isEmpty }

  /// Whether anything in the wave happened after an event.
  package func continues(after event: Int) -> Bool {
    if notes.contains(where: { $0.event > event }) { return true }
    return fans.contains { $0.continues(after: event) }
  }
}

/// What a node did, as a word on its row, or a change to the network.
package struct BoardNote: Hashable, Sendable {
  package enum Kind: Hashable, Sendable {
    case timeout, crash, restart, cut, heal
    case election, stepDown, commit, answer, violation, other
    /// Why the node did not support a proposal or a candidate.
    case refusal
    /// The same, if the reason is that a rival came first.
    case earlierRival
  }

  package let kind: Kind
  package let event: Int
  /// Nil for a change to the network.
  package let node: NodeID?
  package var text: String
  /// The label of the value that follows the text.
  package var value: String?
  /// The simulated time in microseconds, if the source has times.
  package var time: UInt64?

  package init(_ kind: Kind, event: Int, node: NodeID?, _ text: String) {
    self.kind = kind
    self.event = event
    self.node = node
    self.text = text
  }
}

/// The message delays that one request has waited for. They are the columns of its picture.
package struct RequestDelays: Hashable, Sendable {
  /// The request's position in the results.
  package let position: Int
  package let label: String
  /// The event in which the client made the request.
  package let event: Int
  /// The index of the value, or 0 if it has none.
  package var index: LogIndex = 0
  /// The event that ended each delay.
  package var arrivals: [Int] = []
  /// The delays, counted from 1, that began only when a timer fired.
  package var delaysAfterTimer: [Int] = []
  /// The message that ends each delay, including those to come. Empty unless a copy of the cluster has shown them.
  package var foreseenMessages: [Int] = []
  package var isWaiting: Bool = false
  package var commitEvent: Int?
  package var answerEvent: Int?

  package init(position: Int, label: String, event: Int) {
    self.position = position
    self.label = label
    self.event = event
  }

  /// Whether one of the fan's messages may end the delay that is under way.
  package func awaits(_ fan: Fan) -> Bool { isWaiting && fan.contains(where: isAwaited) }

  /// Whether one of the fan's messages ended a delay.
  package func waited(for fan: Fan) -> Bool { arrivals.contains(where: fan.hasMessage(endedIn:)) }

  private func isAwaited(_ message: MessageView) -> Bool {
    let start = arrivals.last ?? event
    guard message.status == .inFlight, message.sentIn >= start else { return false }
    return message.shownDelay == arrivals.count + 1
  }
}
