import Raft

/// The number of a state in a search, in the order of discovery. Those that it begins in come first.
typealias StateNumber = UInt32

/// The states that a search has met: for each its fingerprint, what it has used up, the state that it was reached from, and the step that
/// reached it. The states themselves are kept in the frontier only, if at all.
struct VisitedStates<Step: Sendable>: Sendable {
  private var fingerprints: [Fingerprint] = []
  private var spent: [Spent] = []
  /// How many states the search begins in. They have no parents.
  private var startCount = 0
  private var parents: [StateNumber] = []
  private var steps: [Step] = []
  /// Where each fingerprint is, plus 1, by its low bits and linear probing; 0 is free.
  private var slots: [StateNumber] = Array(repeating: 0, count: 1 << 16)

  /// How many states were met.
  var count: Int { fingerprints.count }

  /// Whether the state was met before, having used up no more.
  func covers(_ fingerprint: Fingerprint, spent: Spent) -> Bool { place(of: fingerprint, spent).isCovered }

  /// Adds a state that the search begins in, before all others.
  ///
  /// - Returns: its number, or nil when it was met before, having used up no more.
  mutating func insertStart(_ fingerprint: Fingerprint, spent: Spent) -> StateNumber? {
    guard let number = insert(fingerprint, spent) else { return nil }
    startCount += 1
    return number
  }

  /// Adds a state.
  ///
  /// - Returns: its number, or nil when it was met before, having used up no more.
  mutating func insert(_ fingerprint: Fingerprint, spent: Spent, parent: StateNumber, step: Step) -> StateNumber? {
    guard let number = insert(fingerprint, spent) else { return nil }
    parents.append(parent)
    steps.append(step)
    return number
  }

  private mutating func insert(_ fingerprint: Fingerprint, _ spent: Spent) -> StateNumber? {
    if fingerprints.count * 2 >= slots.count { grow() }
    let place = place(of: fingerprint, spent)
    if place.isCovered { return nil }
    fingerprints.append(fingerprint)
    self.spent.append(spent)
    slots[place.slot] = StateNumber(fingerprints.count)
    return StateNumber(fingerprints.count - 1)
  }

  /// Whether the state was met before, having used up no more; if not, where it belongs.
  @inline(__always)
  private func place(of fingerprint: Fingerprint, _ spent: Spent) -> (slot: Int, isCovered: Bool) {
    let mask = slots.count - 1
    var slot = Int(truncatingIfNeeded: fingerprint.low) & mask
    while slots[slot] != 0 {
      let known = Int(slots[slot]) - 1
      if fingerprints[known] == fingerprint && spent.isCovered(by: self.spent[known]) { return (slot, true) }
      slot = (slot + 1) & mask
    }
    return (slot, false)
  }

  private mutating func grow() {
    slots = Array(repeating: 0, count: slots.count * 2)
    let mask = slots.count - 1
    for (number, fingerprint) in fingerprints.enumerated() {
      var slot = Int(truncatingIfNeeded: fingerprint.low) & mask
      while slots[slot] != 0 { slot = (slot + 1) & mask }
      slots[slot] = StateNumber(number + 1)
    }
  }
}

extension VisitedStates {
  /// Whether the search begins in the state.
  func isStart(_ number: StateNumber) -> Bool { number < startCount }

  /// The state that one was reached from first of all.
  ///
  /// - Precondition: the search does not begin in it.
  func parent(of number: StateNumber) -> StateNumber { parents[Int(number) - startCount] }

  /// The step that reached a state first of all.
  ///
  /// - Precondition: the search does not begin in it.
  func step(to number: StateNumber) -> Step { steps[Int(number) - startCount] }

  /// Where the way to a state begins, and its steps.
  func path(to number: StateNumber) -> (start: StateNumber, steps: [Step]) {
    var path: [Step] = []
    var current = number
    while !isStart(current) {
      path.append(step(to: current))
      current = parent(of: current)
    }
    return (current, path.reversed())
  }
}
