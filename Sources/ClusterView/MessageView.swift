import Raft

/// A message and its delivery status.
public struct MessageView: Hashable, Sendable {
  public enum Status: Hashable, Sendable {
    case inFlight
    case held
    /// Still in the network, but it cannot arrive: its link is cut or lossy, or its receiver is down.
    case blocked
    case received
    case lost
    /// A trace does not say whether it arrived.
    case unknown

    public var isPending: Bool { self != .received && self != .lost && self != .unknown }
  }

  /// What a message is for, which decides its colour.
  public enum Purpose: Hashable, Sendable {
    case fastTrack, replication, election, other
  }

  /// The summary of a message. Messages with equal summaries can share a row.
  public struct Content: Hashable, Sendable {
    public var kind: MessageKind
    /// The kind in ordinary words, such as `append` or `vote yes`.
    public var verb: String
    /// The values that it carries, shortened.
    public var value: String = ""
    /// The index or term, such as `index 2`.
    public var detail: String = ""
    public var purpose: Purpose
    /// Whether `verb` is the traced program's own name for the message. If so, the kind is only an approximation and is not shown.
    public var isForeign: Bool = false
    /// Whether a different value was proposed for the same index first.
    public var isRival: Bool = false

    public init(kind: MessageKind, verb: String, purpose: Purpose) {
      self.kind = kind
      self.verb = verb
      self.purpose = purpose
    }

    /// `append x`
    public var summary: String { value.isEmpty ? verb : "\(verb) \(value)" }
  }

  public var number: Int
  public var from: NodeID
  public var to: NodeID
  public var content: Content
  /// Its depth in the causal chain: 1 if a client or a timer triggered it, otherwise the triggering message's depth plus 1.
  public var delay: Int = 1
  public var status: Status = .inFlight
  /// The event that sent it.
  public var sentIn: Int = 0
  /// The event in which it was received or lost.
  public var endedIn: Int?
  /// Whether it is a heartbeat or a reply that changed nothing. Such messages are shown only while they are pending.
  public var isRoutine: Bool = false

  public init(number: Int, from: NodeID, to: NodeID, content: Content) {
    self.number = number
    self.from = from
    self.to = to
    self.content = content
  }
}
