/// Searches for a linearization of the operations on one key (Herlihy and Wing, Linearizability, 1990). The search backtracks through the
/// orderings that are consistent with real time. It skips any state that it has already visited, where a state is the set of linearized
/// operations plus the key's value (Wing and Gong, Testing and verifying concurrent objects, 1993; Lowe, 2017).
struct LinearizabilitySearch {
  private struct Reached: Hashable {
    let done: [UInt64]
    let value: Int
  }

  private let actions: [(isWrite: Bool, value: Int)]
  private var list: OperationList
  private var done: [UInt64]
  private var reached: Set<Reached> = []
  private var path: [(operation: Int, valueBefore: Int)] = []
  private var value = 0

  init(_ operations: [ClientOperation]) {
    // Intern the values as integers, with 0 for a missing key.
    var numbers: [String: Int] = [:]
    func number(_ value: String?) -> Int {
      guard let value else { return 0 }
      if let known = numbers[value] { return known }
      numbers[value] = numbers.count + 1
      return numbers.count
    }
    actions = operations.map { operation in
      switch operation.action {
      case .write(let value): (true, number(value))
      case .read(let value): (false, number(value))
      }
    }
    list = OperationList(operations)
    done = Array(repeating: 0, count: (operations.count + 63) / 64)
  }

  /// Runs the search. It usually takes linear time, but the worst case is exponential in the number of concurrent operations.
  mutating func run(stepsMax: Int) -> LinearizabilityVerdict {
    var steps = 0
    var place = list.first
    while !list.isEmpty {
      steps += 1
      if steps > stepsMax { return .undecided }
      if list.isBeginning[place] {
        place = take(list.operation[place]) ? list.first : list.next(after: place)
      } else {
        // Reached the response of an operation that is not yet linearized, so backtrack.
        guard let last = path.popLast() else { return .violated }
        value = last.valueBefore
        done[last.operation / 64] &= ~(1 << UInt64(last.operation % 64))
        list.unlift(last.operation)
        place = list.next(after: list.beginning(of: last.operation))
      }
    }
    return .linearizable
  }

  /// Tries to make the operation the next one in the linearization. Returns false if it reads the wrong value or leads to a state that was
  /// already visited.
  private mutating func take(_ operation: Int) -> Bool {
    let action = actions[operation]
    guard action.isWrite || action.value == value else { return false }
    var doneThen = done
    doneThen[operation / 64] |= 1 << UInt64(operation % 64)
    guard reached.insert(Reached(done: doneThen, value: action.value)).inserted else { return false }
    path.append((operation, value))
    value = action.value
    done = doneThen
    list.lift(operation)
    return true
  }
}
