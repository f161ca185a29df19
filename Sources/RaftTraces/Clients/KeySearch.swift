import RaftSimulation

/// Decides whether the operations on one key are linearizable.
///
/// Short histories of gets and puts are passed to the simulation's checker, which needs quadratic memory and does not support append
/// operations. For all other histories, this type processes the operations in time order and tracks every state that the key can be in
/// (Lowe, Testing for linearizability, 2017, section 4).
struct KeySearch {
  /// A compact representation of the key's value: its length, and which of the strings returned by `get` operations start with the value.
  /// Those strings are sorted, so the matches form a range. All values with no match share the same empty range, so the search treats them
  /// as one state.
  private struct Value: Hashable {
    var results: Range<Int> = 0..<0
    var length: Int = 0
  }

  private struct State: Hashable {
    var value: Value
    /// The pending operations that have already taken effect, in ascending order.
    var done: [Int] = []
  }

  private static let shortCount: Int = 2000
  private static let stateCountMax: Int = 20_000

  private let operations: [KeyOperation]
  private var results: [ArraySlice<UInt8>] = []
  private var pending: [Int] = []

  static func verdict(of operations: [KeyOperation], budget: inout Int) -> LinearizabilityVerdict {
    check(operations, budget: &budget).verdict
  }

  /// Checks whether the operations are linearizable.
  ///
  /// - Parameter budget: The number of states that may still be visited.
  /// - Returns: The verdict and, if it is known, the time at which the history stops being linearizable.
  static func check(_ operations: [KeyOperation], budget: inout Int) -> (verdict: LinearizabilityVerdict, time: Int?) {
    guard operations.count <= shortCount, !operations.contains(where: { $0.kind == .append }) else {
      return sweep(operations, budget: &budget)
    }
    budget -= operations.count
    let plain: [ClientOperation] = operations.map { (operation: KeyOperation) -> ClientOperation in
      // Map each byte to one Unicode scalar, so that two strings are equal only if their bytes are.
      let text: String = String(String.UnicodeScalarView(operation.value.map { Unicode.Scalar($0) }))
      let action: ClientOperation.Action = operation.kind == .put ? .write(text) : .read(text)
      return ClientOperation(key: "", action: action, invoked: operation.start, answered: operation.end)
    }
    let empty: ClientOperation = ClientOperation(key: "", action: .write(""), invoked: -2, answered: -1)
    let verdict: LinearizabilityVerdict = Linearizability.verdict(of: [empty] + plain, stepsMax: 1000 + 50 * operations.count)
    return verdict == .undecided ? sweep(operations, budget: &budget) : (verdict, nil)
  }

  /// Checks the operations in time order. Returns the verdict and, for a violation, the time at which the history stops being linearizable.
  static func sweep(_ operations: [KeyOperation], budget: inout Int) -> (verdict: LinearizabilityVerdict, time: Int?) {
    var search: KeySearch = KeySearch(operations)
    return search.run(budget: &budget)
  }

  private init(_ operations: [KeyOperation]) {
    self.operations = operations
    for result in operations.filter({ $0.kind == .get }).map({ $0.value }).sorted(by: { $0.lexicographicallyPrecedes($1) })
    where result != results.last { results.append(result) }
  }

  private mutating func run(budget: inout Int) -> (verdict: LinearizabilityVerdict, time: Int?) {
    var moments: [(time: Int, operation: Int, isEnd: Bool)] = []
    let longest: [KeyOperation] = results.indices.filter { $0 + 1 == results.count || !results[$0 + 1].starts(with: results[$0]) }
      .map { KeyOperation(number: 0, kind: .get, value: results[$0], start: 0, end: nil) }
    for (position, operation) in operations.enumerated() {
      if let end = operation.end {
        moments += [(operation.start, position, false), (end, position, true)]
        continue
      }
      // A write that never returned can be ignored if no get observed it.
      budget -= operation.kind == .put ? 1 : longest.reduce(0) { $0 + 1 + $1.value.count / 256 }
      if budget < 0 { return (.undecided, nil) }
      let isSeen: Bool =
        operation.kind == .put ? !applying(operation, to: Value()).results.isEmpty : longest.contains(where: operation.isVisible)
      if isSeen { moments.append((operation.start, position, false)) }
    }
    moments.sort { ($0.time, $0.isEnd ? 1 : 0, $0.operation) < ($1.time, $1.isEnd ? 1 : 0, $1.operation) }

    var states: Set<State> = [State(value: Value(results: results.indices))]
    for moment in moments {
      guard moment.isEnd else {
        pending.append(moment.operation)
        continue
      }
      guard let next = complete(moment.operation, from: states, budget: &budget) else { return (.undecided, nil) }
      if next.isEmpty { return (.violated, moment.time) }
      // Stop tracking the operation that just returned, and any operation that never returns but has taken effect in every possible state.
      let settled: [Int] = pending.filter { number in
        number == moment.operation || (operations[number].end == nil && next.allSatisfy { $0.done.contains(number) })
      }
      pending.removeAll(where: settled.contains)
      states = Set(next.map { State(value: $0.value, done: $0.done.filter { !settled.contains($0) }) })
    }
    return (.linearizable, nil)
  }

  /// Returns the states that result from applying any sequence of the other pending operations, followed by the operation `target`. Returns
  /// nil if there are too many states.
  private func complete(_ target: Int, from states: Set<State>, budget: inout Int) -> [State]? {
    var (seen, stack, complete): (Set<State>, [State], [State]) = (states, Array(states), [])
    var cost: Int = 0
    while var state = stack.popLast() {
      cost += 1 + pending.count / 4
      if cost > budget || seen.count > Self.stateCountMax {
        // Deduct a fixed cost from the budget. The actual cost depends on the iteration order of a `Set`, so deducting the actual cost
        // would make the result nondeterministic.
        budget -= Self.stateCountMax
        return nil
      }
      // Linearize every pending get whose result matches the current value. Doing so as early as possible never rules out a valid order.
      state.done += pending.filter { !state.done.contains($0) && isResult(operations[$0], of: state.value) }
      state.done.sort()
      if state.done.contains(target) {
        complete.append(state)
        continue
      }
      for write in pending where operations[write].kind != .get && !state.done.contains(write) {
        let next: State = State(value: applying(operations[write], to: state.value), done: (state.done + [write]).sorted())
        // Linearize a write that never returned only if some get can observe it.
        if operations[write].end == nil && next.value.results.isEmpty { continue }
        if seen.insert(next).inserted { stack.append(next) }
      }
    }
    budget -= cost
    return complete
  }

  private func isResult(_ get: KeyOperation, of value: Value) -> Bool {
    get.kind == .get && !value.results.isEmpty && get.value.count == value.length && get.value == results[value.results.lowerBound]
  }

  private func applying(_ write: KeyOperation, to old: Value) -> Value {
    let base: Value = write.kind == .put ? Value(results: results.indices) : old
    func part(_ result: ArraySlice<UInt8>) -> ArraySlice<UInt8> { result.dropFirst(base.length).prefix(write.value.count) }
    let first: Int = results[base.results].partitionPoint { !part($0).lexicographicallyPrecedes(write.value) }
    let end: Int = results[first..<base.results.upperBound].partitionPoint { part($0) != write.value }
    return first == end ? Value() : Value(results: first..<end, length: base.length + write.value.count)
  }
}
