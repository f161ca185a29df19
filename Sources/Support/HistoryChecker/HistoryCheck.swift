/// Checks the histories of several keys for linearizability, and finds the operations of the earliest violation.
package struct HistoryCheck {
  /// The smallest set of operations that cannot be linearized. Empty if no violation was found.
  package private(set) var culprits: [KeyOperation] = []
  /// The number of keys with too many concurrent operations to check.
  private(set) var undecidedCount: Int = 0

  package init(_ histories: [[KeyOperation]]) {
    var budget: Int = histories.reduce(2_000_000) { $0 + 20 * $1.count }
    for var history in histories {
      // Once a violation is found, check the remaining keys only up to its time.
      if let end = culprits.compactMap({ $0.end }).max() {
        history = history.filter { $0.kind == .get ? $0.end ?? .max < end : $0.start < end }
      }
      let (verdict, time): (LinearizabilityVerdict, Int?) = KeySearch.check(history, budget: &budget)
      switch verdict {
      case .linearizable: break
      case .undecided: undecidedCount += 1
      case .violated:
        culprits = CulpritSearch.culprits(in: history, time: time)
        budget -= 500_000
      }
      budget = max(budget, -1)
      if budget < 0 && !culprits.isEmpty { break }
    }
  }

  package var skipReason: String? { undecidedCount > 0 ? "keys with too many concurrent operations: \(undecidedCount)" : nil }

  /// - Parameter skipReason: Why some keys were not checked, if any weren't.
  package static func verdict(culpritCount: Int, skipReason: String?) -> String {
    switch culpritCount {
    case 0: skipReason.map { "Linearizability is not fully checked: \($0)." } ?? "The history is linearizable."
    case 1: "No write explains the highlighted operation."
    default: "The \(culpritCount) highlighted operations cannot be linearized."
    }
  }
}
