import Raft

/// What one event of the journal was, and what it set off.
public struct EventRecord: Hashable, Sendable {
  /// Its position in the journal, counted from 1.
  public var number: Int
  /// The input.
  public var input: Input
  /// The simulation's time after it, in microseconds.
  public var time: UInt64
  /// What happened, in order; the first fact is the input itself.
  public var facts: [Fact] = []
  /// The entries that some node wrote.
  public var touched: [TouchedEntry] = []
  /// What a timeline shows of it, without repetitions.
  public var milestones: [MilestoneKind] = []
  /// The safety properties that it broke.
  public var violations: [Violation] = []
  /// What was so around it.
  public var circumstances = Circumstances()

  package init(number: Int, input: Input, time: UInt64, facts: [Fact]) {
    self.number = number
    self.input = input
    self.time = time
    self.facts = facts
  }

  init(number: Int, input: Input, time: UInt64, draft: consuming EventDraft) {
    (self.number, self.input, self.time, facts) = (number, input, time, draft.facts)
    touched = draft.touched
    milestones = draft.milestones
    violations = draft.violations
    circumstances = draft.circumstances
  }
}

/// An entry that a node wrote in an event.
public struct TouchedEntry: Hashable, Sendable {
  /// The node.
  public var node: NodeID
  /// The index.
  public var index: LogIndex

  package init(node: NodeID, index: LogIndex) {
    self.node = node
    self.index = index
  }
}
