import Raft

/// Looks into states, for one core. What a state leads to does not depend on who looks, so several can share the work.
///
/// Each has a copy of the model, so that they have nothing to wait for.
struct Expander<Model: SearchModel>: Sendable {
  /// A state that a step leads to, and that was not met before this round.
  struct Candidate: Sendable {
    var state: Model.Waiting
    var fingerprint: Fingerprint
    var spent: Spent
    var step: Model.Step
    /// How many steps of the state before it were tried then.
    var triedCount: Int32
  }

  /// What came of looking into one state.
  struct Expansion: Sendable {
    /// The position in the frontier.
    var position: Int
    /// How many of the candidates belong to it.
    var candidateCount = 0
    var counts = StepCounts()
    /// What its last step broke, and that step. Nothing was tried after it.
    var violation: (step: Model.Step, violation: Model.Violation)?
  }

  var model: Model
  /// What was found in this round, state after state.
  private(set) var expansions: [Expansion] = []
  private(set) var candidates: [Candidate] = []
  /// What it is to look into: positions in the frontier, rising, and the states there.
  private var waiting: [(position: Int, number: StateNumber, state: Model.Waiting)] = []
  private var actions: [Model.Action] = []

  init(_ model: Model) {
    self.model = model
  }

  /// Takes over a state to look into.
  mutating func take(_ state: Model.Waiting, number: StateNumber, at position: Int) { waiting.append((position, number, state)) }
}

extension Expander {
  /// Looks into what it has taken over, and forgets what it found before.
  mutating func expand(_ visited: borrowing VisitedStates<Model.Step>) {
    expansions.removeAll(keepingCapacity: true)
    candidates.removeAll(keepingCapacity: true)
    for (position, number, waiting) in waiting {
      let state = model.state(waiting, number: number, visited)
      expand(state, position, visited)
    }
    waiting.removeAll(keepingCapacity: true)
  }

  private mutating func expand(_ state: Model.State, _ position: Int, _ visited: borrowing VisitedStates<Model.Step>) {
    var expansion = Expansion(position: position)
    let start = candidates.count
    model.listActions(in: state, into: &actions)
    let (triedCount, breaking) = model.tryAll(actions, from: state) { next, action, successor, model in
      expansion.counts.noteChange(model.kind(of: action))
      let (fingerprint, spent) = (model.fingerprint(of: next), model.spent(in: next))
      if visited.covers(fingerprint, spent: spent) { return }
      candidates.append(
        Candidate(
          state: model.waiting(next), fingerprint: fingerprint, spent: spent, step: model.step(to: next, by: action),
          triedCount: Int32(successor.triedCount)))
    }
    if let breaking, let violation = model.violation { expansion.violation = (breaking.step, violation) }
    expansion.counts.tried = triedCount
    expansion.candidateCount = candidates.count - start
    expansions.append(expansion)
  }
}
