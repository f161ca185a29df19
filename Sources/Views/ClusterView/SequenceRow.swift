import Raft

/// One row of a sequence diagram.
package enum SequenceRow: Hashable, Sendable {
  case messages(MessageGroup)
  case note(SequenceNote)

  package var group: MessageGroup? { if case .messages(let group) = self { group } else { nil } }
  package var note: SequenceNote? { if case .note(let note) = self { note } else { nil } }
  package var isPending: Bool { group?.messages.contains { $0.status.isPending } ?? false }
}

/// A row of the sequence diagram that isn't a message, such as a client request, a commit, a crash or a partition.
package struct SequenceNote: Hashable, Sendable {
  package enum Kind: Hashable, Sendable {
    case request, timeout, elected, decision, commit, crash, restart, cut, heal, violation, other

    /// Whether this kind of event starts a new causal chain of messages.
    package var isOpening: Bool { self == .request || self == .timeout }
    /// Whether this kind of event is caused by a message, rather than by a client, a timer or a fault.
    var isConsequence: Bool { self == .elected || self == .decision || self == .commit }
  }

  package var kind: Kind
  package var event: Int
  /// The node at which the event happened, or nil for a network event such as a partition.
  package var node: NodeID?
  package var text: String
  /// The links that were cut or healed.
  package var links: [NodeLink] = []

  package init(_ kind: Kind, event: Int, node: NodeID?, text: String) {
    self.kind = kind
    self.event = event
    self.node = node
    self.text = text
  }
}

/// The messages of one ``Fan`` that have the same content.
package struct MessageGroup: Hashable, Sendable {
  /// The messages in the order in which they were sent. Never empty, and has at most one message per peer.
  package private(set) var messages: [MessageView]

  /// The size of a broadcast in a cluster of five.
  static let usualCount: Int = 4

  package init(_ message: MessageView) { messages = [message] }

  package var content: MessageView.Content { messages[0].content }
  package var delay: Int { messages[0].delay }
  /// The delay to show. A client may have waited for only one message of a broadcast.
  package var knownDelay: Int? { messages.lazy.compactMap { $0.shownDelay }.max() }
  /// Whether the messages are replies, and so share a receiver rather than a sender.
  package var isReply: Bool { messages[0].content.kind.isResponse }
  /// The node that all the messages have in common: the sender of a broadcast, or the receiver of replies.
  package var hub: NodeID { messages[0].hub }

  /// Returns the receiver of a broadcast message, or the sender of a reply.
  package func peer(of message: MessageView) -> NodeID { isReply ? message.from : message.to }

  /// Returns a group with only the messages that satisfy the predicate, or nil if none does.
  package func filter(_ isIncluded: (MessageView) -> Bool) -> MessageGroup? {
    var group: MessageGroup = self
    group.messages = messages.filter(isIncluded)
    return group.messages.isEmpty ? nil : group
  }

  func updating(_ change: (inout MessageView) -> Void) -> MessageGroup {
    var group: MessageGroup = self
    for position in messages.indices { change(&group.messages[position]) }
    return group
  }

  /// Formats the senders and receivers, such as `S2→all` or `S4,S5→S3`.
  package func route(in view: ClusterView) -> String {
    let peers: [NodeID] = messages.map(peer).sorted()
    let text: String = peers.count > 1 && peers.count == view.nodes.count - 1 ? "all" : view.list(peers)
    return isReply ? "\(text)→\(view.name(of: hub))" : "\(view.name(of: hub))→\(text)"
  }

  fileprivate func accepts(_ message: MessageView) -> Bool {
    guard message.delay == delay, message.sharesFan(with: messages[0]) else { return false }
    return message.shared == messages[0].shared && !messages.contains { $0.from == message.from && $0.to == message.to }
  }

  fileprivate mutating func append(_ message: MessageView) {
    messages.reserveCapacity(Self.usualCount)
    messages.append(message)
  }
}

extension ClusterView {
  /// Formats node IDs as `S2,S3`. Four or more consecutive IDs become a range, such as `S2-S5`.
  package func list(_ ids: [NodeID]) -> String {
    var runs: [ClosedRange<NodeID>] = []
    for id in ids {
      if let last = runs.last, last.upperBound.advanced(by: 1) == id {
        runs[runs.count - 1] = last.lowerBound...id
      } else {
        runs.append(id...id)
      }
    }
    return runs.map { $0.count > 3 ? "\(name(of: $0.lowerBound))-\(name(of: $0.upperBound))" : $0.map(name).joined(separator: ",") }
      .joined(separator: ",")
  }
}

extension SequenceRow {
  /// The number of recent rows to search for a group that a message can join.
  private static let lookBack: Int = 24

  /// A summary of a diagram row that is cheap to compare. When searching for the row that a message belongs in, it lets most rows be
  /// skipped without comparing strings.
  private enum Outline: Equatable {
    /// `sentIn` is 0 unless the row's messages must have been sent in one event.
    case messages(contentHash: Int, hub: NodeID, sentIn: Int)
    case note
    case fault
  }

  /// Builds the rows of the sequence diagram. Messages are sorted in the order they were sent, grouped into rows, and interleaved with the
  /// notes. A group of routine messages, such as heartbeats, is omitted once it is no longer pending.
  package static func rows(messages: [MessageView], notes: [SequenceNote]) -> [SequenceRow] {
    var rows: [SequenceRow] = []
    var outlines: [Outline] = []
    rows.reserveCapacity(messages.count / 2)
    var notes: ArraySlice<SequenceNote> = notes[...]
    // Sort small tuples rather than the messages themselves, which are much more expensive to move.
    let order: [(sentIn: Int, number: Int, position: Int)] = messages.indices.map { (messages[$0].sentIn, messages[$0].number, $0) }
    var previous: Int?
    var contentHash = 0
    for key in order.sorted(by: <) {
      while !notes.isEmpty && notes[notes.startIndex].event <= key.sentIn { insert(notes.removeFirst(), into: &rows, &outlines) }
      let repeatsContent = previous.map { messages[$0].shared == messages[key.position].shared } ?? false
      if !repeatsContent { contentHash = messages[key.position].shared.hashValue }
      previous = key.position
      add(messages[key.position], contentHash: contentHash, to: &rows, &outlines)
    }
    for note in notes { insert(note, into: &rows, &outlines) }
    rows.removeAll { $0.group?.messages.allSatisfy { $0.isRoutine && !$0.status.isPending } == true }
    return rows
  }

  private static func add(_ message: MessageView, contentHash: Int, to rows: inout [SequenceRow], _ outlines: inout [Outline]) {
    let isReply: Bool = message.content.kind.isResponse
    let outline: Outline = .messages(
      contentHash: contentHash, hub: isReply ? message.to : message.from, sentIn: isReply || message.delay > 1 ? 0 : message.sentIn)
    for position in rows.indices.suffix(lookBack).reversed() {
      // Stop searching at a fault's row, because a message that was sent after the fault must not be drawn above that row.
      if case .fault = outlines[position] { break }
      guard outlines[position] == outline, case .messages(var group) = rows[position], group.accepts(message) else { continue }
      // Take the group out of the array first, so that appending to it doesn't trigger a copy.
      rows[position] = .note(SequenceNote(.other, event: 0, node: nil, text: ""))
      group.append(message)
      rows[position] = .messages(group)
      return
    }
    rows.append(.messages(MessageGroup(message)))
    outlines.append(outline)
  }

  /// Inserts a note's row. A commit, decision or election goes directly below the replies that caused it, so that the user can count the
  /// message delays that led to it. A note is never placed above an earlier fault.
  private static func insert(_ note: SequenceNote, into rows: inout [SequenceRow], _ outlines: inout [Outline]) {
    var position: Int = rows.count
    // Search only recent rows, so that building the diagram takes linear time even for a long run.
    let recent: Range<Int> = rows.indices.suffix(10 * lookBack)
    if note.kind.isConsequence,
      let cause = rows[recent].lastIndex(where: { $0.group?.messages.contains { $0.endedIn == note.event } == true })
    {
      let delay: Int = rows[cause].group?.delay ?? 0
      let later: ArraySlice<SequenceRow> = rows[(cause + 1)...]
      if later.allSatisfy({ $0.note?.kind.isConsequence ?? (($0.group?.delay ?? 0) >= delay) }) {
        let lastEqual: Int = later.lastIndex { $0.note != nil || $0.group?.delay == delay } ?? cause
        position = lastEqual + 1
      }
    }
    rows.insert(.note(note), at: position)
    outlines.insert(note.kind.isConsequence || note.kind.isOpening ? .note : .fault, at: position)
  }
}
