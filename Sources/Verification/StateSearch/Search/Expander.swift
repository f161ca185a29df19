import Raft

/// Expands states on one CPU core. A state's successors do not depend on which expander computes them, so several can share the work.
///
/// Each expander has its own copy of the model, so no locking is needed.
@usableFromInline
struct Expander<Model: SearchModel>: Sendable {
  /// A successor state that had not been visited before this round.
  @usableFromInline
  struct Candidate: Sendable {
    @usableFromInline var state: Model.Waiting
    @usableFromInline var fingerprint: Fingerprint
    @usableFromInline var budgetUsed: BudgetUsed
    @usableFromInline var step: Model.Step
    /// How many of the parent state's transitions had been tried when this state was found.
    @usableFromInline var triedCount: Int32

    @inlinable
    init(state: Model.Waiting, fingerprint: Fingerprint, budgetUsed: BudgetUsed, step: Model.Step, triedCount: Int32) {
      self.state = state
      self.fingerprint = fingerprint
      self.budgetUsed = budgetUsed
      self.step = step
      self.triedCount = triedCount
    }
  }

  /// The result of expanding one state.
  @usableFromInline
  struct Expansion: Sendable {
    /// The state's position in the frontier.
    @usableFromInline var position: Int
    /// The number of elements of `candidates` that came from this state.
    @usableFromInline var candidateCount = 0
    @usableFromInline var counts = StepCounts()
    /// The violating step and its violation, if any. Expansion stops at that step.
    @usableFromInline var violation: (step: Model.Step, violation: Model.Violation)?

    @inlinable
    init(position: Int) {
      self.position = position
    }
  }

  @usableFromInline var model: Model
  /// The results of this round, in frontier order.
  @usableFromInline var expansions: [Expansion] = []
  @usableFromInline var candidates: [Candidate] = []
  /// The states to expand, in ascending order of frontier position.
  @usableFromInline var waiting: [(position: Int, number: StateNumber, state: Model.Waiting)] = []
  @usableFromInline var actions: [Model.Action] = []

  @inlinable
  init(_ model: Model) {
    self.model = model
  }

  /// Queues a state for expansion.
  @inlinable
  mutating func take(_ state: Model.Waiting, number: StateNumber, at position: Int) { waiting.append((position, number, state)) }
}

extension Expander {
  /// Expands the queued states, replacing the results of the previous round.
  @inlinable
  mutating func expand(_ visited: borrowing VisitedStates<Model.Step>) {
    expansions.removeAll(keepingCapacity: true)
    candidates.removeAll(keepingCapacity: true)
    for (position, number, waiting) in waiting {
      let state = model.state(waiting, number: number, visited)
      expand(state, position, visited)
    }
    waiting.removeAll(keepingCapacity: true)
  }

  @inlinable
  mutating func expand(_ state: Model.State, _ position: Int, _ visited: borrowing VisitedStates<Model.Step>) {
    var expansion = Expansion(position: position)
    let start = candidates.count
    model.listActions(in: state, into: &actions)
    let (triedCount, breaking) = model.tryAll(actions, from: state) { next, action, successor, model in
      expansion.counts.recordChange(model.kind(of: action))
      let fingerprint = model.fingerprint(of: next)
      let budgetUsed = model.budgetUsed(in: next)
      if visited.covers(fingerprint, budgetUsed: budgetUsed) { return }
      candidates.append(
        Candidate(
          state: model.waiting(next), fingerprint: fingerprint, budgetUsed: budgetUsed, step: model.step(to: next, by: action),
          triedCount: Int32(successor.triedCount)))
    }
    if let breaking, let violation = model.violation { expansion.violation = (breaking.step, violation) }
    expansion.counts.tried = triedCount
    expansion.candidateCount = candidates.count - start
    expansions.append(expansion)
  }
}
