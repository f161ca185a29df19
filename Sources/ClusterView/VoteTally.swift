import Raft

/// Progress towards a quorum. It counts fast votes for an index, replicas of an entry, votes or voters' reports in an election, or
/// acknowledgements of a read.
public struct VoteTally: Hashable, Sendable {
  /// The state of one voter's vote.
  public enum Mark: Hashable, Sendable {
    case counted
    /// The leader's or candidate's own vote, for which no message is sent.
    case own
    case inFlight
    case refused
    /// The voter is down or cut off.
    case unreachable
    /// No answer yet, or the answer was not needed.
    case missing
  }

  /// One value or candidate with its votes.
  public struct Option: Hashable, Sendable {
    public var label: String
    /// Nodes that are not voters have no mark.
    public var marks: [NodeID: Mark]
    /// Whether a different value was proposed for the same index first.
    public var isRival: Bool = false
    /// Whether the tally's outcome went to another option.
    public var hasLost: Bool = false

    public init(label: String, marks: [NodeID: Mark]) {
      self.label = label
      self.marks = marks
    }

    public var count: Int { marks.values.count { $0 == .counted || $0 == .own } }
  }

  public struct Threshold: Hashable, Sendable {
    /// The rule in words, such as `4 equal votes to commit fast`.
    public var text: String
    public var isReached: Bool

    public init(_ text: String, isReached: Bool) {
      self.text = text
      self.isReached = isReached
    }
  }

  public enum Outcome: Hashable, Sendable {
    case open
    /// The count succeeded: `FAST`, `classic`, `elected`, `kept` or `confirmed`.
    case reached(String)
    case failed(String)
  }

  /// `index 2`, `term 3` or `read`.
  public var title: String
  public var purpose: MessageView.Purpose
  public var options: [Option] = []
  public var thresholds: [Threshold] = []
  public var outcome: Outcome = .open
  /// An explanation of the numbers, such as why an entry has enough copies but is not committed.
  public var note: String?

  public init(title: String, purpose: MessageView.Purpose) {
    self.title = title
    self.purpose = purpose
  }
}
