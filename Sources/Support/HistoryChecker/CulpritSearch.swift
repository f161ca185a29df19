/// Shrinks a history that is not linearizable until no operation can be removed, or until its work budget is used up.
///
/// A write is never removed while a remaining get may have read its value, because that get would then look like a violation. With this
/// rule, shrinking never makes a linearizable history non-linearizable, so the remaining operations prove the violation by themselves.
struct CulpritSearch {
  private var budget: Int = 3_000_000

  /// Returns a small subset of the operations that is still not linearizable.
  ///
  /// - Parameter time: The time at which the history first stops being linearizable, if it is already known.
  static func culprits(in operations: [KeyOperation], time: Int? = nil) -> [KeyOperation] {
    var search = CulpritSearch()
    return search.shrink(operations, time: time)
  }

  private mutating func shrink(_ all: [KeyOperation], time: Int?) -> [KeyOperation] {
    var sweepBudget: Int = budget + 100 * all.count
    // Find the time at which the history stops being linearizable. Drop writes that start later and gets that return later.
    let time: Int = time ?? KeySearch.sweep(all, budget: &sweepBudget).time ?? .max
    var kept: [KeyOperation] = all.filter { $0.kind == .get ? $0.end ?? .max <= time : $0.start <= time }
    var size: Int = max(kept.count / 2, 1)
    while budget > 0 {
      var start: Int = 0
      var hasShrunk: Bool = false
      while start < kept.count && budget > 0 {
        let smaller: [KeyOperation] = removing(start..<min(start + size, kept.count), from: kept)
        if smaller.count < kept.count && KeySearch.verdict(of: smaller, budget: &budget) == .violated {
          kept = smaller
          hasShrunk = true
        } else {
          start += size
        }
      }
      if size == 1 && !hasShrunk { break }
      size = max(size / 2, 1)
    }
    return kept
  }

  private mutating func removing(_ range: Range<Int>, from operations: [KeyOperation]) -> [KeyOperation] {
    let gets: [KeyOperation] = operations.indices.filter { !range.contains($0) && operations[$0].kind == .get }.map { operations[$0] }
    let hasAppends: Bool = operations.contains { $0.kind == .append }
    let results: Set<ArraySlice<UInt8>> = hasAppends ? [] : Set(gets.map { $0.value })
    budget -= operations.count
    return operations.indices.filter { (position: Int) -> Bool in
      let operation: KeyOperation = operations[position]
      guard range.contains(position), budget > 0 else { return true }
      guard operation.kind != .get else { return false }
      guard hasAppends else { return results.contains(operation.value) }
      return gets.reversed().contains { (get: KeyOperation) -> Bool in
        budget -= 1 + get.value.count / 64
        return operation.isVisible(in: get)
      }
    }.map { operations[$0] }
  }
}
