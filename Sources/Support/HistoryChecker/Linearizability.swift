/// Checks that each read and write appears to take effect atomically at some point between its invocation and its response.
///
/// Each key is checked separately, because linearizability is a local property (Herlihy and Wing, 1990). Writes return no value, so only a
/// completed read can make a history non-linearizable. The check therefore runs only when a read completes.
package enum Linearizability {
  /// The number of search steps after which the check gives up. A linearizable history typically needs about one step per operation.
  package static let stepsMax = 200_000

  /// Checks whether a history of client operations is linearizable, one key at a time.
  package static func verdict(of operations: [ClientOperation], stepsMax: Int = stepsMax) -> LinearizabilityVerdict {
    var isUndecided = false
    for key in Set(operations.map { $0.key }).sorted() {
      var search = LinearizabilitySearch(relevant(operations.filter { $0.key == key }))
      switch search.run(stepsMax: stepsMax) {
      case .linearizable: break
      case .violated: return .violated
      case .undecided: isUndecided = true
      }
    }
    return isUndecided ? .undecided : .linearizable
  }

  /// Simplifies a history to keep the search tractable. Unanswered writes are expensive, because each is concurrent with every later
  /// operation. If no read returned an unanswered write's value, the write is dropped. If a read did, and no other write has that value,
  /// the write must have taken effect before the first such read completed, so that time becomes its response time. Unanswered reads are
  /// always dropped.
  private static func relevant(_ operations: [ClientOperation]) -> [ClientOperation] {
    var firstReads: [String: Int] = [:]
    var writeCounts: [String: Int] = [:]
    for operation in operations {
      switch operation.action {
      case .write(let value): writeCounts[value, default: 0] += 1
      case .read(let value?): firstReads[value] = min(firstReads[value] ?? .max, operation.answered ?? .max)
      case .read(nil): break
      }
    }
    return operations.compactMap { operation in
      if operation.answered != nil { return operation }
      guard case .write(let value) = operation.action, let firstRead = firstReads[value] else { return nil }
      var bounded = operation
      if writeCounts[value] == 1 && firstRead < .max { bounded.answered = max(firstRead, operation.invoked) }
      return bounded
    }
  }
}
