import Raft

/// A count of progress towards a quorum. Tallies are used for fast-track votes, log replication, elections (both the votes and the entries
/// reported for recovery) and read confirmation.
package struct VoteTally: Hashable, Sendable {
  /// The state of one voter's vote.
  package enum Mark: Hashable, Sendable {
    case counted
    /// The vote of the node that counts, for which no message is sent.
    case own
    case inFlight
    /// The vote arrived after the choice, the commit or the win, and can no longer change anything.
    case late
    /// The node has the value, but has not voted for it.
    case holding
    case refused
    /// The voter is down or cut off.
    case unreachable
    /// The voter hasn't answered yet, or its answer was not needed.
    case missing
  }

  /// What became of a count in a copy of the cluster that played on. The screen predicts nothing else.
  package struct Outlook: Hashable, Sendable {
    /// Whether the count reached its line.
    package var isReached: Bool = false
    /// Whether a message that is in flight now took it there.
    package var isReachedInFlight: Bool = false
    /// The voters whose support arrived.
    package var supporters: [NodeID] = []
    /// Whether the leader put a value at the index.
    package var hasChoice: Bool = false
    /// Whether acknowledgements committed the value instead of its votes.
    package var fallsBack: Bool = false

    package init() {}
  }

  /// One value or candidate with its votes.
  package struct Option: Hashable, Sendable {
    package var label: String
    /// The state of each voter's vote. Non-voters have no entry.
    package var marks: [NodeID: Mark]
    /// Which of the colours for values on the fast track the value has.
    package var colourNumber: Int = 0
    /// Whether this value or candidate lost to another one.
    package var hasLost: Bool = false
    /// Whether the leader has put this value in its log.
    package var isChosen: Bool = false
    /// The node that the votes are for: a candidate, or a leader that confirms a read.
    package var node: NodeID?
    /// Whether the option stands for the voters that reported no entry.
    package var isAbsence: Bool = false
    /// The value's ID, if a leader counts fast votes for it.
    package var content: ContentID?
    /// Empty if no copy was played, as in a recording.
    package var outlook = Outlook()

    package init(label: String, marks: [NodeID: Mark]) {
      self.label = label
      self.marks = marks
    }

    package var count: Int { marks.values.count { $0 == .counted || $0 == .own || $0 == .holding } }
  }

  package struct Threshold: Hashable, Sendable {
    package var count: Int
    package var needed: Int
    /// What is counted, such as `equal vote`.
    package var unit: String
    package var units: String
    /// What the threshold allows, such as `commit fast`.
    package var effect: String
    package var isReached: Bool
    /// Whether the number would mislead without its unit, as for one half of a joint quorum.
    package var needsUnit: Bool = false
    /// The voters, if they are one half of a joint configuration. Otherwise empty.
    package var half: [NodeID] = []

    package init(_ count: Int, of needed: Int, _ unit: String, plural: String? = nil, to effect: String, isReached: Bool) {
      self.count = count
      self.needed = needed
      self.unit = unit
      units = plural ?? unit + "s"
      self.effect = effect
      self.isReached = isReached
    }

    /// A phrase that cannot be mistaken for a count, such as `needs 4 equal votes to commit fast`.
    package var text: String {
      isReached ? "enough \(units) to \(effect)" : "needs \(needed) \(needed == 1 ? unit : units) to \(effect)"
    }

    /// The label of a bar or a line, such as `4 needed to commit fast`. It avoids `4 of 4`, because `4 of 5` counts the voters.
    package var label: String {
      let amount = needsUnit ? "\(needed) \(needed == 1 ? unit : units)" : "\(needed)"
      return "\(amount) needed to \(effect)"
    }
  }

  package enum Outcome: Hashable, Sendable {
    case open
    /// A quorum was reached. The string names the result: `FAST`, `classic`, `direct`, `elected`, `kept` or `confirmed`.
    case reached(String)
    case failed(String)
  }

  /// The subject of the tally, such as `index 2`, `term 3` or `read`.
  package var title: String
  package var purpose: MessageView.Purpose
  package var options: [Option] = []
  package var thresholds: [Threshold] = []
  package var outcome: Outcome = .open
  /// An explanation of the numbers, such as why an entry has enough copies but is not committed.
  package var note: String?
  /// The ways to say why the chosen value won over its rivals, longest first.
  package var reasons: [String] = []
  /// Why there can be, or was, no fast commit, in a few words.
  package var obstacle: String?
  /// The proposer that keeps this tally for a direct commit. Nil if a leader or a candidate keeps it.
  package var proposer: NodeID?
  /// The log indexes that the tally is about.
  package var indexes: ClosedRange<LogIndex>?
  /// The number of equal votes that commit fast, even if no value can get them any more. Nil if votes do not decide the index.
  package var fastQuorum: Int?
  /// The number of nodes that commit on the classic track, if these votes do not. Nil for other counts.
  package var classicQuorum: Int?
  /// The number of votes that can still arrive, if nodes that are down or cut off are the obstacle.
  package var reachableCount: Int?
  /// The ways to say why a full tally would commit nothing, longest first.
  package var reservations: [String] = []
  /// The later index with which this one commits.
  package var awaitedIndex: LogIndex?
  /// The term of the entries, if it is why they wait for that index.
  package var earlierTerm: Term?
  /// The node that keeps the count. Nil in a trace, which reports only what the nodes store.
  package var counter: NodeID?
  /// The event of the commit, the election's end or the leader's choice. 0 before that.
  package var decidedIn: Int = 0
  /// The number of votes that a candidate that has lost would have needed.
  package var missedQuorum: Int?
  /// The leader, if a proposer counts its acknowledgement among votes.
  package var ackingLeader: NodeID?
  /// Whether the proposer stores nothing before the leader's append, so that it too counts by its acknowledgement.
  package var isProposerAcking: Bool = false
  /// The number of equal reports from which a new leader must keep a value.
  package var reportQuorum: Int?
  /// The number of the round of heartbeats that a read still waits for.
  package var readRound: UInt64?

  package init(title: String, purpose: MessageView.Purpose) {
    self.title = title
    self.purpose = purpose
  }

  package init(index: LogIndex, purpose: MessageView.Purpose) {
    self.init(title: "index \(index)", purpose: purpose)
    indexes = index...index
  }

  package func has(_ mark: Mark) -> Bool { options.contains { $0.marks.values.contains(mark) } }

  /// What stands in place of an option's count once it has won or lost, such as `chosen` or `2 late`. Nil if the count still matters.
  package func standing(of option: Option) -> String? {
    if option.isChosen { return options.count > 1 ? "chosen" : nil }
    let lateCount = option.marks.values.count { $0 == .late }
    if lateCount > 0 { return "\(lateCount) late" }
    return options.contains { $0.isChosen } ? "" : nil
  }
}
