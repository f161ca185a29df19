import Raft

/// Numbers the states of a search in order of discovery, starting with the initial states.
@usableFromInline
package typealias StateNumber = UInt32

/// The set of visited states. It stores each state's fingerprint, used budget, parent and incoming step, but not the state itself.
@usableFromInline
package struct VisitedStates<Step: Sendable>: Sendable {
  @usableFromInline var fingerprints: [Fingerprint] = []
  @usableFromInline var budgetUsed: [BudgetUsed] = []
  /// The number of initial states, which have no parent.
  @usableFromInline var startCount = 0
  @usableFromInline var parents: [StateNumber] = []
  @usableFromInline var steps: [Step] = []
  /// A hash table with linear probing, keyed by the fingerprint's low bits. Each slot holds a state number plus 1, or 0 if empty.
  @usableFromInline var slots: [StateNumber] = Array(repeating: 0, count: 1 << 16)

  @inlinable
  init() {}

  @inlinable
  var count: Int { fingerprints.count }

  /// Whether this state has already been visited on a path that used at most as many crashes and compactions.
  @inlinable
  func covers(_ fingerprint: Fingerprint, budgetUsed: BudgetUsed) -> Bool { place(of: fingerprint, budgetUsed).isCovered }

  /// Inserts an initial state. All initial states must be inserted before any other.
  ///
  /// - Returns: The state's number, or nil if it was already visited on a path that used at most as many crashes and compactions.
  @inlinable
  mutating func insertStart(_ fingerprint: Fingerprint, budgetUsed: BudgetUsed) -> StateNumber? {
    guard let number = insert(fingerprint, budgetUsed) else { return nil }
    startCount += 1
    return number
  }

  /// Inserts a state.
  ///
  /// - Returns: The state's number, or nil if it was already visited on a path that used at most as many crashes and compactions.
  @inlinable
  mutating func insert(_ fingerprint: Fingerprint, budgetUsed: BudgetUsed, parent: StateNumber, step: Step) -> StateNumber? {
    guard let number = insert(fingerprint, budgetUsed) else { return nil }
    parents.append(parent)
    steps.append(step)
    return number
  }

  @inlinable
  mutating func insert(_ fingerprint: Fingerprint, _ budgetUsed: BudgetUsed) -> StateNumber? {
    if fingerprints.count * 2 >= slots.count { grow() }
    let place = place(of: fingerprint, budgetUsed)
    if place.isCovered { return nil }
    fingerprints.append(fingerprint)
    self.budgetUsed.append(budgetUsed)
    slots[place.slot] = StateNumber(fingerprints.count)
    return StateNumber(fingerprints.count - 1)
  }

  /// Returns the hash table slot of an equal state that was reached with at most as many crashes and compactions. If there is none, returns
  /// the free slot in which to insert the state.
  @inlinable @inline(__always)
  func place(of fingerprint: Fingerprint, _ budgetUsed: BudgetUsed) -> (slot: Int, isCovered: Bool) {
    let mask = slots.count - 1
    var slot = Int(truncatingIfNeeded: fingerprint.low) & mask
    while slots[slot] != 0 {
      let known = Int(slots[slot]) - 1
      if fingerprints[known] == fingerprint && budgetUsed.isCovered(by: self.budgetUsed[known]) { return (slot, true) }
      slot = (slot + 1) & mask
    }
    return (slot, false)
  }

  @inlinable
  mutating func grow() {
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
  @inlinable
  func isStart(_ number: StateNumber) -> Bool { number < startCount }

  /// Returns the state from which state `number` was first reached.
  ///
  /// - Precondition: `number` is not an initial state.
  @inlinable
  func parent(of number: StateNumber) -> StateNumber { parents[Int(number) - startCount] }

  /// Returns the step by which a state was first reached.
  ///
  /// - Precondition: It is not an initial state.
  @inlinable
  func step(to number: StateNumber) -> Step { steps[Int(number) - startCount] }

  /// Returns the path by which state `number` was first reached: an initial state and the steps taken from there.
  @inlinable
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
