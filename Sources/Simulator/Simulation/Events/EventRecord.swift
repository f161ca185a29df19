import Raft

/// One event in the journal: an input and its effects.
package struct EventRecord: Hashable, Sendable {
  /// The position in the journal, starting at 1.
  package var number: Int
  package var input: Input
  /// The simulated time after the event, in microseconds.
  package var time: UInt64
  /// Boxed, because a record is copied many times.
  @Boxed private var effects: EventDraft

  /// What happened, in order. The first fact describes the input itself.
  package var facts: [Fact] {
    get { effects.facts }
    _modify { yield &effects.facts }
  }

  /// The leader-approved and self-approved entries that any node wrote during the event.
  package var touched: [TouchedEntry] {
    get { effects.touched }
    _modify { yield &effects.touched }
  }

  /// The kinds of change that the cluster noted during the event, without duplicates.
  package var changes: [ChangeKind] { effects.changes }
  /// The same, as the JSON export lists them.
  package var milestones: [MilestoneKind] { changes.compactMap { $0.exported } }

  /// The invariant violations detected during the event.
  package var violations: [Violation] {
    get { effects.violations }
    _modify { yield &effects.violations }
  }

  /// The context needed to explain the event.
  package var context: EventContext {
    _read { yield effects.context }
    _modify { yield &effects.context }
  }

  /// Empty unless the cluster records decisions.
  package internal(set) var developments: [Development] {
    get { effects.developments }
    _modify { yield &effects.developments }
  }

  /// The positions in ``RequestHistory/records`` of the writes that the event committed first.
  package internal(set) var committedRequests: [Int] {
    get { effects.committedRequests }
    _modify { yield &effects.committedRequests }
  }

  /// The positions of the requests that it answered.
  package internal(set) var answeredRequests: [Int] {
    get { effects.answeredRequests }
    _modify { yield &effects.answeredRequests }
  }

  /// The same as `context.sent`, without a copy of the context.
  var sent: [EventContext.Sending] { effects.context.sent }

  package init(number: Int, input: Input, time: UInt64, facts: [Fact]) {
    self.init(number: number, input: input, time: time, effects: Boxed(wrappedValue: EventDraft(facts: facts)))
  }

  init(number: Int, input: Input, time: UInt64, effects: Boxed<EventDraft>) {
    self.number = number
    self.input = input
    self.time = time
    _effects = effects
  }
}

extension EventRecord {
  /// Whether nothing happened except ticks and heartbeats.
  package var isRoutine: Bool {
    guard changes.allSatisfy({ $0.exported == nil }), violations.isEmpty, !facts.isEmpty else { return false }
    return facts.allSatisfy { fact in
      switch fact {
      case .ticked, .clockRan: true
      case .recorded(_, let recorded): recorded.isRoutine
      case .delivered(let item), .lost(let item, _): item.isHeartbeat
      default: false
      }
    }
  }
}

/// The node and log index of an entry that was written during an event.
package struct TouchedEntry: Hashable, Sendable {
  package var node: NodeID
  package var index: LogIndex

  package init(node: NodeID, index: LogIndex) {
    self.node = node
    self.index = index
  }
}
