import Raft
import Runs
import Simulation

/// A move between two moments of a run, with what its news is made from.
struct StepFacts {
  /// The run at the end of the step. Its texts name messages in plain words.
  let run: Run
  let cluster: Cluster
  /// The last event before the step.
  let start: Int
  var milestones: [Milestone]
  /// The step's last events. Earlier ones would have to be replayed, and what they achieved is among the milestones.
  let records: [EventRecord]

  init(_ run: Run, since start: Int) {
    self.run = run.using(.plain)
    cluster = run.cluster
    self.start = start
    milestones = run.milestones(in: start + 1...run.cursor)
    records = run.records(max(start, run.cursor - Run.eventsShownBefore) + 1...run.cursor)
  }

  /// All events of the step or, of a very long one, the first and the last. Replaying a long wait would stop the screen.
  var outerRecords: [EventRecord] {
    let countPerEnd = 2048
    guard run.cursor - start > 2 * countPerEnd else { return run.records(start + 1...run.cursor) }
    return run.records(start + 1...start + countPerEnd) + run.records(run.cursor - countPerEnd + 1...run.cursor)
  }

  /// Collects something from each milestone that has it.
  func milestones<Value>(_ extract: (Development) -> Value?) -> [Occurrence<Value>] {
    milestones.compactMap { milestone in extract(milestone.development).map { Occurrence(event: milestone.event, value: $0) } }
  }

  /// Collects something from each fact that has it.
  func facts<Value>(_ extract: (Fact, EventRecord) -> Value?) -> [Occurrence<Value>] {
    var found: [Occurrence<Value>] = []
    for record in records {
      for fact in record.facts {
        if let value = extract(fact, record) { found.append(Occurrence(event: record.number, value: value)) }
      }
    }
    return found
  }

  func isCommitted(_ index: LogIndex) -> Bool { index <= cluster.commits.lastIndex }

  /// Whether the index was first committed during the step, which makes the progress toward that commit old news.
  func commits(_ index: LogIndex) -> Bool { cluster.commits[index].map { $0.event > start } == true }

  func election(of candidate: NodeID, in term: Term) -> Election? {
    cluster.elections.elections.last { $0.candidate == candidate && $0.term == term }
  }
}

/// Something that happened in an event of a step.
struct Occurrence<Value> {
  let event: Int
  let value: Value
}

/// Occurrences that one sentence can tell.
struct Group<Value> {
  /// Never empty.
  var values: [Value]
  var lastEvent: Int

  var first: Value { values[0] }
  var last: Value { values[values.count - 1] }

  /// Returns nil if there are no occurrences.
  init?(_ occurrences: [Occurrence<Value>]) {
    guard let last = occurrences.last else { return nil }
    values = occurrences.map { $0.value }
    lastEvent = last.event
  }

  /// Groups occurrences that are alike, in the order of the first of each.
  static func groups(of occurrences: [Occurrence<Value>], areAlike: (Value, Value) -> Bool) -> [Group] {
    var groups: [Group] = []
    for occurrence in occurrences {
      if let position = groups.lastIndex(where: { areAlike($0.first, occurrence.value) }) {
        groups[position].values.append(occurrence.value)
        groups[position].lastEvent = occurrence.event
      } else if let group = Group([occurrence]) {
        groups.append(group)
      }
    }
    return groups
  }
}
