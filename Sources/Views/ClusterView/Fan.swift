import Raft

/// The messages of one kind and subject that leave one node together, or that go to one node.
///
/// A fan never has several senders and several receivers, so every message can be read off it.
package struct Fan: Hashable, Sendable {
  package struct Label: Hashable, Sendable {
    /// Such as `append`.
    package var kind: String
    /// Such as `x` or `index 2`. May be empty.
    package var subject: String

    package init(_ kind: String, _ subject: String = "") {
      self.kind = kind
      self.subject = subject
    }
  }

  /// One message of a fan, and what came of its arrival.
  package struct Wire: Hashable, Sendable {
    package var message: MessageView
    /// What the receiver did about the message.
    package var notes: [BoardNote] = []
  }

  /// Never empty, and at most one for each peer. In a wave, the wires of replies all have the same status.
  package var wires: [Wire]
  package let kind: MessageKind
  /// Whether the messages were sent with an earlier wave.
  package let isLate: Bool
  /// Messages that travel beside the wires and share their fates, so that the label can stand for
  /// them: a proposer's own vote, or the commit index that follows an append.
  package var riders: [MessageView] = []
  /// Whether the messages neither changed anything nor can.
  package internal(set) var isBookkeeping: Bool

  package var label: Label { wires[0].message.shared.fanLabel }
  package var isReply: Bool { kind.isResponse }
  package var first: MessageView { wires[0].message }

  package var messages: [MessageView] { wires.indices.map { wires[$0].message } + riders }

  package var notes: [BoardNote] { wires.flatMap { $0.notes } }

  package var isHeartbeat: Bool { isBookkeeping && (kind == .heartbeat || kind == .heartbeatResponse) }

  package func contains(where predicate: (MessageView) -> Bool) -> Bool {
    wires.indices.contains { predicate(wires[$0].message) } || riders.contains(where: predicate)
  }

  package mutating func removeNotes(where isRemoved: (BoardNote) -> Bool) {
    for position in wires.indices { wires[position].notes.removeAll(where: isRemoved) }
  }

  /// Whether the two are parts of one broadcast, or replies of one kind that are both in flight.
  package func belongs(with other: Fan) -> Bool {
    let areTogether = isReply ? has(.inFlight) && other.has(.inFlight) : first.sentIn == other.first.sentIn
    return areTogether && first.sharesFan(with: other.first)
  }

  package func has(_ status: MessageView.Status) -> Bool {
    wires.indices.contains { wires[$0].message.status == status }
  }

  /// Whether any of the messages was sent, or ended, after an event.
  package func continues(after event: Int) -> Bool { contains { ($0.endedIn ?? $0.sentIn) > event } }

  /// Whether a message of `other` was sent because one of this fan's arrived.
  package func causes(_ other: Fan) -> Bool {
    contains { $0.status == .received && other.hasMessage(sentIn: $0.endedIn) }
  }

  package func hasMessage(endedIn event: Int) -> Bool {
    wires.indices.contains { wires[$0].message.endedIn == event } || riders.indices.contains { riders[$0].endedIn == event }
  }

  private func hasMessage(sentIn event: Int?) -> Bool {
    wires.indices.contains { wires[$0].message.sentIn == event } || riders.indices.contains { riders[$0].sentIn == event }
  }
}

extension MessageView {
  package var link: NodeLink { NodeLink(from: from, to: to) }

  /// The sender of a request, or the receiver of a reply.
  package var hub: NodeID { content.kind.isResponse ? to : from }

  /// Whether two messages on different links belong to one fan. The board divides a fan by wave
  /// and fate, and the sequence diagram by content.
  func sharesFan(with other: MessageView) -> Bool {
    guard content.kind == other.content.kind, hub == other.hub else { return false }
    guard shared === other.shared || shared.fanLabel == other.shared.fanLabel else { return false }
    // What a client or a timer causes in another event is a retry.
    return content.kind.isResponse || delay > 1 || sentIn == other.sentIn
  }
}
