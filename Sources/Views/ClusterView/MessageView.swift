import Raft

/// A message and its delivery status.
@usableFromInline
package struct MessageView: Hashable, Sendable {
  @usableFromInline
  package enum Status: Hashable, Sendable {
    case inFlight
    case held
    /// The message is still in the network but cannot arrive, because its link is cut or its receiver is down.
    case blocked
    /// The message was blocked at this point of a picture. It may go on in a later row or column.
    case waited
    case received
    case lost
    /// The message comes from an imported trace that doesn't say whether it arrived.
    case unknown

    @inlinable package var isPending: Bool { self == .inFlight || self == .held || self == .blocked }
  }

  /// What a message is for, which decides its colour.
  package enum Purpose: Hashable, Sendable {
    case fastTrack, replication, election, other
  }

  /// The summary of a message. Messages with equal summaries can share a row.
  @usableFromInline
  package struct Content: Hashable, Sendable {
    package var kind: MessageKind
    /// The message type in plain words, such as `append` or `vote yes`.
    package var verb: String
    /// The values that the message carries, abbreviated.
    package var value: String = ""
    /// The log index or term that the message refers to, such as `index 2`.
    package var detail: String = ""
    package var purpose: Purpose
    /// Whether `verb` is the message name from an imported trace. If so, `kind` is only an approximation and is not shown.
    package var isForeign: Bool = false
    /// Which of the colours for values on the fast track the value has.
    package var colourNumber: Int = 0
    /// The one word that stands for the message where there is little room, such as `x` or `ack`.
    package var word: String
    package var isRefusal: Bool = false
    /// Whether this is a copy of an acknowledgement or a vote, for a proposer that counts for itself.
    package var isCopy: Bool = false
    /// Whether `value` names entries. An append without entries only announces the commit index.
    package var hasEntries: Bool = false
    package var entryCount: Int = 0
    /// For a vote with a few entries, the vote that each would be alone.
    package var singleVotes: [Content] = []
    /// The index that a vote or a reply to an append refers to, or that an append without entries commits.
    package var index: LogIndex?
    /// What a reply says, such as `x` or `yes`. Empty if its label says it all.
    package var answer: String = ""
    /// Set if the verb and the value or detail would not suit every message of a fan.
    package var sharedLabel: Fan.Label?

    package var fanLabel: Fan.Label { sharedLabel ?? Fan.Label(verb, value.isEmpty ? detail : value) }

    package init(kind: MessageKind, verb: String, purpose: Purpose) {
      self.kind = kind
      self.verb = verb
      word = verb
      self.purpose = purpose
    }

    /// These tell most contents apart, and hashing every text is slow.
    @usableFromInline
    package func hash(into hasher: inout Hasher) {
      hasher.combine(index)
      hasher.combine(value)
    }

    /// The verb followed by the value, such as `append x`.
    package var summary: String { value.isEmpty ? verb : "\(verb) \(value)" }
  }

  package var number: Int
  package var from: NodeID
  package var to: NodeID
  @usableFromInline var shared: SharedContent
  @inlinable package var content: Content {
    _read { yield shared.content }
    set { shared = SharedContent(newValue) }
  }
  /// The length of the chain of messages that ends with this one, such as 1 for a heartbeat and 2 for the reply. It only groups messages.
  package var delay: Int = 1
  /// The number that is shown for the message. If a client was waiting for it, the number counts from the request, as the results do.
  package var shownDelay: Int?
  package var status: Status = .inFlight
  /// Whether the message is blocked because its receiver is down.
  package var isReceiverDown: Bool = false
  /// The number of the event in which the message was sent.
  package var sentIn: Int = 0
  /// The number of the event in which the message was received or lost, if any.
  package var endedIn: Int?
  /// Whether this is a heartbeat, or a reply that had no effect on its receiver. Such messages are shown only while they are in flight.
  package var isRoutine: Bool = false
  /// Whether the message only confirms what is already committed.
  package var isBookkeeping: Bool = false
  /// The simulated times of sending and of the scheduled arrival, in microseconds. Nil if the source has no times.
  package var flight: ClosedRange<UInt64>?
  /// Whether that takes longer than on an ordinary link.
  package var isSlow: Bool = false
  /// Whether the message had to wait for its receiver to restart or its link to heal.
  package var isResumed: Bool = false

  package init(number: Int, from: NodeID, to: NodeID, content: Content) {
    self.number = number
    self.from = from
    self.to = to
    shared = SharedContent(content)
  }

  /// Creates a message that shares its content with another one.
  package init(number: Int, from: NodeID, to: NodeID, contentOf other: MessageView) {
    self.number = number
    self.from = from
    self.to = to
    shared = other.shared
  }

  /// The fraction of the way that the message has travelled at a simulated time. An overdue message waits at the end.
  package func progress(at time: UInt64) -> Double {
    guard let flight else { return 0.5 }
    if time >= flight.upperBound { return 1 }
    return time <= flight.lowerBound ? 0 : Double(time - flight.lowerBound) / Double(flight.upperBound - flight.lowerBound)
  }
}
