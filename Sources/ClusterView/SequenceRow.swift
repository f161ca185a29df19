import Raft

/// One row of a sequence diagram.
public enum SequenceRow: Hashable, Sendable {
  case messages(MessageGroup)
  case note(SequenceNote)

  public var group: MessageGroup? { if case .messages(let group) = self { group } else { nil } }
  public var note: SequenceNote? { if case .note(let note) = self { note } else { nil } }
  public var isPending: Bool { group?.messages.contains(where: \.status.isPending) ?? false }
}

/// Something that happened at a node or to the network, between the messages.
public struct SequenceNote: Hashable, Sendable {
  public enum Kind: Hashable, Sendable {
    case request, timeout, elected, decision, commit, crash, restart, cut, heal, violation, other

    /// Whether it starts a new chain of messages.
    public var isOpening: Bool { self == .request || self == .timeout }
    /// Whether a message caused it, as opposed to a client, a timer or a fault.
    var isConsequence: Bool { self == .elected || self == .decision || self == .commit }
  }

  public var kind: Kind
  public var event: Int
  /// Nil for a change of the network.
  public var node: NodeID?
  public var text: String

  public init(_ kind: Kind, event: Int, node: NodeID?, text: String) {
    self.kind = kind
    self.event = event
    self.node = node
    self.text = text
  }
}

/// A broadcast, or the replies to one: messages with the same content that share one end.
public struct MessageGroup: Hashable, Sendable {
  /// At least one, and at most one per peer, in the order of sending.
  public private(set) var messages: [MessageView]

  public init(_ message: MessageView) { messages = [message] }

  public var content: MessageView.Content { messages[0].content }
  public var delay: Int { messages[0].delay }
  /// Whether the shared end is the receiver.
  public var isReply: Bool { messages[0].content.kind.isResponse }
  /// The shared end.
  public var hub: NodeID { isReply ? messages[0].to : messages[0].from }

  /// The end of a message that is not shared.
  public func peer(of message: MessageView) -> NodeID { isReply ? message.from : message.to }

  /// The group reduced to some of its messages. Nil if none is left.
  public func filter(_ isIncluded: (MessageView) -> Bool) -> MessageGroup? {
    var group: MessageGroup = self
    group.messages = messages.filter(isIncluded)
    return group.messages.isEmpty ? nil : group
  }

  /// Both ends, such as `S2→all` or `S4,S5→S3`.
  public func route(in view: ClusterView) -> String {
    let peers: [NodeID] = messages.map(peer).sorted()
    let text: String = peers.count > 1 && peers.count == view.nodes.count - 1 ? "all" : view.list(peers)
    return isReply ? "\(text)→\(view.name(of: hub))" : "\(view.name(of: hub))→\(text)"
  }

  fileprivate func accepts(_ message: MessageView) -> Bool {
    guard message.delay == delay, message.content.kind == messages[0].content.kind else { return false }
    let isReply: Bool = isReply
    // A later message with delay 1 is a retry, not a part of the first broadcast.
    guard isReply ? message.to == messages[0].to : message.from == messages[0].from && (delay > 1 || message.sentIn == messages[0].sentIn)
    else { return false }
    return message.content == messages[0].content && !messages.contains { $0.from == message.from && $0.to == message.to }
  }

  fileprivate mutating func append(_ message: MessageView) { messages.append(message) }
}

extension ClusterView {
  /// `S2,S3`, with runs of four or more as a range: `S2-S5`.
  public func list(_ ids: [NodeID]) -> String {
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
  /// How many rows back a message looks for its group.
  private static let lookBack: Int = 24

  /// Lets a message skip most rows without comparing their text.
  private enum Outline {
    case messages(contentHash: Int)
    case note
    case fault
  }

  /// Groups messages into rows in the order of sending, places the notes between them, and folds routine messages away.
  public static func rows(messages: [MessageView], notes: [SequenceNote]) -> [SequenceRow] {
    var rows: [SequenceRow] = []
    var outlines: [Outline] = []
    var notes: ArraySlice<SequenceNote> = notes[...]
    // Sorting small keys is much cheaper than moving the messages.
    let order: [(sentIn: Int, number: Int, position: Int)] = messages.indices.map { (messages[$0].sentIn, messages[$0].number, $0) }
    for key in order.sorted(by: <) {
      let message: MessageView = messages[key.position]
      while let note = notes.first, note.event <= message.sentIn { insert(notes.removeFirst(), into: &rows, &outlines) }
      add(message, to: &rows, &outlines)
    }
    for note in notes { insert(note, into: &rows, &outlines) }
    return rows.filter { $0.isPending || $0.group?.messages.allSatisfy(\.isRoutine) != true }
  }

  private static func add(_ message: MessageView, to rows: inout [SequenceRow], _ outlines: inout [Outline]) {
    let hash: Int = message.content.hashValue
    for position in rows.indices.suffix(lookBack).reversed() {
      // A message sent after a fault must not appear above it.
      if case .fault = outlines[position] { break }
      guard case .messages(hash) = outlines[position], case .messages(var group) = rows[position], group.accepts(message) else { continue }
      // Removed first, so that appending does not copy the group.
      rows.remove(at: position)
      group.append(message)
      return rows.insert(.messages(group), at: position)
    }
    rows.append(.messages(MessageGroup(message)))
    outlines.append(.messages(contentHash: hash))
  }

  /// A commit goes directly below the replies that caused it, so that its delays can be counted, unless that would move it above a fault.
  private static func insert(_ note: SequenceNote, into rows: inout [SequenceRow], _ outlines: inout [Outline]) {
    var position: Int = rows.count
    // Limiting the search keeps the rows of a long run linear in time.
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
