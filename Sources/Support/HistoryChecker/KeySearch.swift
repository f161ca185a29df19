import TextFormats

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
    /// The slots of the pending operations that have already taken effect.
    var done = SlotSet()
  }

  /// An operation that has been called, and may not have taken effect yet.
  private struct Pending {
    let number: Int
    /// A small number that no other pending operation has.
    let slot: Int
    let kind: KeyOperation.Kind
    let neverReturns: Bool
    /// The value that a put writes or a get returns.
    let value: Value
  }

  /// Most sets of states are so small that searching a list is faster than hashing.
  private struct States {
    private static let listedMax: Int = 24

    private(set) var all: [State] = []
    private var overflow: Set<State> = []

    mutating func insert(_ state: State) {
      for number in 0..<min(all.count, Self.listedMax) where all[number] == state { return }
      if all.count < Self.listedMax || overflow.insert(state).inserted { all.append(state) }
    }

    mutating func removeAll() {
      all.removeAll(keepingCapacity: true)
      if !overflow.isEmpty { overflow = [] }
    }
  }

  private static let shortCount: Int = 2000
  private static let stateCountMax: Int = 20_000

  private let operations: [KeyOperation]
  private var results: [ArraySlice<UInt8>] = []
  private var pending: [Pending] = []
  private var usedSlots = SlotSet()
  private var states = States()
  /// The states in which the operation that is returning has taken effect.
  private var completed: [State] = []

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
      let text = String(String.UnicodeScalarView(operation.value.map { Unicode.Scalar($0) }))
      let action: ClientOperation.Action = operation.kind == .put ? .write(text) : .read(text)
      return ClientOperation(key: "", action: action, invoked: operation.start, answered: operation.end)
    }
    let empty = ClientOperation(key: "", action: .write(""), invoked: -2, answered: -1)
    let verdict: LinearizabilityVerdict = Linearizability.verdict(of: [empty] + plain, stepsMax: 1000 + 50 * operations.count)
    return verdict == .undecided ? sweep(operations, budget: &budget) : (verdict, nil)
  }

  /// Checks the operations in time order. Returns the verdict and, for a violation, the time at which the history stops being linearizable.
  static func sweep(_ operations: [KeyOperation], budget: inout Int) -> (verdict: LinearizabilityVerdict, time: Int?) {
    var search = KeySearch(operations)
    return search.run(budget: &budget)
  }

  private init(_ operations: [KeyOperation]) {
    self.operations = operations
    var sorted: [ArraySlice<UInt8>] = []
    for operation in operations where operation.kind == .get && operation.value != sorted.last { sorted.append(operation.value) }
    sorted.sort { Self.compare($0, from: 0, with: $1) < 0 }
    for result in sorted where result != results.last { results.append(result) }
  }

  private mutating func run(budget: inout Int) -> (verdict: LinearizabilityVerdict, time: Int?) {
    var moments: [(time: Int, operation: Int32, isEnd: Bool)] = []
    moments.reserveCapacity(2 * operations.count)
    let hasOpenAppends: Bool = operations.contains { $0.kind == .append && $0.end == nil }
    let longest: [KeyOperation] = (hasOpenAppends ? results.indices : 0..<0)
      .filter { $0 + 1 == results.count || !results[$0 + 1].starts(with: results[$0]) }
      .map { KeyOperation(number: 0, kind: .get, value: results[$0], start: 0, end: nil) }
    for (position, operation) in operations.enumerated() {
      if let end = operation.end {
        moments.append((operation.start, Int32(position), false))
        moments.append((end, Int32(position), true))
        continue
      }
      // A write that never returned can be ignored if no get observed it.
      budget -= operation.kind == .put ? 1 : longest.reduce(0) { $0 + 1 + $1.value.count / 256 }
      if budget < 0 { return (.undecided, nil) }
      let isSeen: Bool =
        operation.kind == .put ? !applying(operation, to: Value()).results.isEmpty : longest.contains(where: operation.isVisible)
      if isSeen { moments.append((operation.start, Int32(position), false)) }
    }
    moments.sort { ($0.time, $0.isEnd ? 1 : 0, $0.operation) < ($1.time, $1.isEnd ? 1 : 0, $1.operation) }

    states.insert(State(value: Value(results: results.indices)))
    for moment in moments {
      guard moment.isEnd else {
        begin(Int(moment.operation))
        continue
      }
      guard let target = pending.first(where: { $0.number == moment.operation }) else { continue }
      guard complete(target.slot, budget: &budget) else { return (.undecided, nil) }
      if completed.isEmpty { return (.violated, moment.time) }
      dropFinished(after: target.slot)
    }
    return (.linearizable, nil)
  }

  private mutating func begin(_ number: Int) {
    let operation: KeyOperation = operations[number]
    var slot: Int = 0
    while usedSlots.contains(slot) { slot += 1 }
    usedSlots.insert(slot)
    let value: Value = operation.kind == .append ? Value() : applying(operation, to: Value())
    pending.append(Pending(number: number, slot: slot, kind: operation.kind, neverReturns: operation.end == nil, value: value))
  }

  /// Stops tracking the operation that just returned, and any operation that never returns but has taken effect in every possible state.
  private mutating func dropFinished(after target: Int) {
    for position in pending.indices.reversed() {
      let slot: Int = pending[position].slot
      guard slot == target || (pending[position].neverReturns && completed.allSatisfy { $0.done.contains(slot) }) else { continue }
      for number in completed.indices { completed[number].done.remove(slot) }
      usedSlots.remove(slot)
      pending.remove(at: position)
    }
    states.removeAll()
    for state in completed { states.insert(state) }
  }

  /// Finds the states that result from applying any sequence of the other pending operations, followed by the one in the slot `target`.
  /// Returns false if there are too many states.
  private mutating func complete(_ target: Int, budget: inout Int) -> Bool {
    completed.removeAll(keepingCapacity: true)
    var visited: Int = 0
    var cost: Int = 0
    while visited < states.all.count {
      var state: State = states.all[visited]
      (visited, cost) = (visited + 1, cost + 1 + pending.count / 4)
      if cost > budget || states.all.count > Self.stateCountMax {
        // A fixed cost leaves some of the budget for the other keys.
        budget -= Self.stateCountMax
        return false
      }
      // Linearize every pending get whose result matches the current value. Doing so as early as possible never rules out a valid order.
      for get in pending where get.kind == .get && get.value == state.value { state.done.insert(get.slot) }
      if state.done.contains(target) {
        completed.append(state)
        continue
      }
      for write in pending where write.kind != .get && !state.done.contains(write.slot) {
        var next: State = state
        next.value = write.kind == .put ? write.value : applying(operations[write.number], to: state.value)
        next.done.insert(write.slot)
        // Linearize a write that never returned only if some get can observe it.
        if !write.neverReturns || !next.value.results.isEmpty { states.insert(next) }
      }
    }
    budget -= cost
    return true
  }

  /// The value after an append, or else the value that the operation writes or returns.
  private func applying(_ operation: KeyOperation, to old: Value) -> Value {
    let base: Value = operation.kind == .append ? old : Value(results: results.indices)
    let text: ArraySlice<UInt8> = operation.value
    let first: Int = base.results.partitionPoint { Self.compare(results[$0], from: base.length, with: text) >= 0 }
    func differs(_ result: Int) -> Bool { Self.compare(results[result], from: base.length, count: text.count, with: text) != 0 }
    // Few results share a prefix, so the end of the range is usually near.
    var reach: Int = 1
    while first + reach < base.results.upperBound && !differs(first + reach) { reach *= 2 }
    let end: Int = (first..<min(first + reach, base.results.upperBound)).partitionPoint(where: differs)
    return first == end ? Value() : Value(results: first..<end, length: base.length + text.count)
  }

  /// Compares part of a text with another in lexicographic order. The result is negative if the part comes first, and 0 if they are equal.
  private static func compare(_ text: ArraySlice<UInt8>, from offset: Int, count: Int = .max, with other: ArraySlice<UInt8>) -> Int {
    let start: Int = text.startIndex + offset
    let length: Int = min(text.count - offset, count)
    for position in 0..<min(length, other.count) where text[start + position] != other[other.startIndex + position] {
      return Int(text[start + position]) - Int(other[other.startIndex + position])
    }
    return length - other.count
  }
}
