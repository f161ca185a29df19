/// Invocations and responses in time order, as a doubly linked list that supports removing and restoring an operation in constant time
/// (Lowe, Testing for linearizability, 2017).
struct OperationList {
  /// The index of the sentinel node that precedes the first list element.
  static let head = 0

  /// For each list element, the index of the operation that it belongs to.
  private(set) var operation: [Int] = [-1]
  /// For each list element, whether it is an invocation rather than a response.
  private(set) var isBeginning: [Bool] = [false]
  private var next: [Int] = []
  private var previous: [Int] = []
  private var beginning: [Int]
  private var end: [Int]

  /// Sorts the operations by time. If one ends in the same event in which another begins, they count as concurrent.
  init(_ operations: [ClientOperation]) {
    beginning = Array(repeating: 0, count: operations.count)
    end = beginning
    var moments: [(event: Int, isEnd: Bool, operation: Int)] = []
    for (number, one) in operations.enumerated() {
      moments.append((one.invoked, false, number))
      moments.append((one.answered ?? .max, true, number))
    }
    moments.sort { ($0.event, $0.isEnd ? 1 : 0, $0.operation) < ($1.event, $1.isEnd ? 1 : 0, $1.operation) }
    for (position, moment) in moments.enumerated() {
      operation.append(moment.operation)
      isBeginning.append(!moment.isEnd)
      if moment.isEnd { end[moment.operation] = position + 1 } else { beginning[moment.operation] = position + 1 }
    }
    let count = moments.count + 1
    next = (0..<count).map { $0 + 1 < count ? $0 + 1 : Self.head }
    previous = (0..<count).map { $0 > 0 ? $0 - 1 : count - 1 }
  }

  var isEmpty: Bool { next[Self.head] == Self.head }

  var first: Int { next[Self.head] }

  func next(after place: Int) -> Int { next[place] }

  /// Returns the index of the list element that represents an operation's invocation.
  func beginning(of operation: Int) -> Int { beginning[operation] }

  /// Removes an operation's invocation and response.
  mutating func lift(_ operation: Int) {
    unlink(beginning[operation])
    unlink(end[operation])
  }

  /// Restores an operation, which must be the most recently removed one.
  mutating func unlift(_ operation: Int) {
    link(end[operation])
    link(beginning[operation])
  }

  private mutating func unlink(_ place: Int) {
    next[previous[place]] = next[place]
    previous[next[place]] = previous[place]
  }

  private mutating func link(_ place: Int) {
    next[previous[place]] = place
    previous[next[place]] = place
  }
}
