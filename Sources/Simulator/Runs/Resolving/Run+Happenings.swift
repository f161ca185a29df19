import Raft
import Simulation
import TextFormats

extension Run {
  /// The kinds of happening that occur anywhere on the current branch.
  package var happenings: [Happening.Kind] {
    let occurrences = journal.occurrences(on: branch, after: 0)
    return Happening.Kind.allCases.filter { kind in occurrences.contains { $0.kind == kind } }
  }

  /// The first occurrence on the current branch after an event, wherever the cursor is.
  private func firstOccurrence(of happening: Happening, after event: Int) throws(CommandFailure) -> Occurrence? {
    try first(happening, among: journal.occurrences(on: branch, after: event))
  }

  /// Nil unless it has happened in the event that led to the cursor.
  func clause(about happening: Happening, in record: EventRecord) -> String? {
    let found = try? first(happening, among: Occurrence.all(in: record, leadingTo: cluster))
    return found?.clause(as: happening)
  }

  private func first(_ happening: Happening, among occurrences: [Occurrence]) throws(CommandFailure) -> Occurrence? {
    var node: NodeID?
    if let selector = happening.node { node = try known(selector) }
    return occurrences.first { occurrence in
      guard occurrence.kind == happening.kind else { return false }
      if let node, !occurrence.nodes.contains(node) { return false }
      guard let tag = happening.tag else { return true }
      return occurrence.values.contains { PrintedForms.value(tag, is: $0.tag) }
    }
  }

  func check(happening: Happening) throws(CommandFailure) -> ExpectationOutcome {
    guard let found = try firstOccurrence(of: happening, after: 0), found.event <= cursor else {
      return .fails("\(happening.clause(isNegated: true)) up to event \(cursor)")
    }
    return .holds("\(found.clause(as: happening)) at event \(found.event)")
  }

  /// Goes to the next occurrence. Only new events count against the limit, unless `isLimitStrict`.
  mutating func play(
    untilNext happening: Happening, since start: Int, eventCountMax: Int, isLimitStrict: Bool
  ) throws(CommandFailure) -> String {
    let last = (isLimitStrict ? start : eventCount) + eventCountMax
    var found = try firstOccurrence(of: happening, after: start)
    seek(to: min(found?.event ?? eventCount, last))
    while found == nil && cursor < last {
      if !isLimitStrict && cluster.isIdleForever { throw failure(toReach: happening, after: start, "before the cluster is idle") }
      playForward()
      found = try? firstOccurrence(of: happening, after: cursor - 1)
    }
    guard let found, found.event <= last else {
      throw failure(toReach: happening, after: start, "in the next \(counted(last - start, "event"))")
    }
    return "after \(counted(cursor - start, "event")): \(found.clause(as: happening))"
  }

  private func failure(toReach happening: Happening, after start: Int, _ span: String) -> CommandFailure {
    var message = "\(happening.clause(isNegated: true)) \(span)"
    if let earlier = try? firstOccurrence(of: happening, after: 0), earlier.event <= start {
      message += "; it happened at event \(earlier.event)"
    }
    return CommandFailure(.expectation, message)
  }
}

extension Occurrence {
  /// Fills in the value and the node that the happening leaves open.
  fileprivate func clause(as wanted: Happening) -> String {
    let onlyValue = values.count == 1 ? values[0].tag : nil
    let onlyNode = nodes.count == 1 ? NodeSelector.id(nodes[0]) : nil
    return Happening(kind, tag: wanted.tag ?? onlyValue, node: onlyNode ?? wanted.node).clause()
  }
}
