import Raft

/// What a ``Search`` asks of what it searches: where it begins, what may happen in a state, what comes of it, what must hold, and how far it
/// goes. These are the five questions of stateright's `Model` (initial states, actions, next state, properties, boundary).
///
/// Each core has a copy of the model, which may remember what it has computed. What it answers must not depend on that.
protocol SearchModel: Sendable {
  /// What is searched, as steps are taken from it.
  associatedtype State: Sendable
  /// What the frontier keeps of a state that waits: all of it, or nothing but its place in the search.
  associatedtype Waiting: Sendable
  /// Something that may happen.
  associatedtype Action: Sendable
  /// What is remembered of an action, to tell the way to a state.
  associatedtype Step: Sendable
  /// What was broken.
  associatedtype Violation: Sendable
  /// A way to a state in which something is broken.
  associatedtype Counterexample: Sendable
  /// What a search has met beside the number of states.
  associatedtype Coverage: Sendable

  /// The states that the search begins in. If ``violation`` is set afterwards, something is broken in the last of them already.
  mutating func initialStates() -> [State]
  /// Lists what may happen in a state, in an order that depends on the state alone.
  func listActions(in state: State, into actions: inout [Action])
  /// The state behind an action; nil when nothing happens. ``violation`` tells what the action broke.
  mutating func next(after action: Action, from state: State) -> State?
  /// What the last action broke.
  var violation: Violation? { get }
  /// Whether the search goes on from a state.
  func isWithinBoundary(_ state: State) -> Bool

  /// Another way in which an action may end that was not taken yet, where rules leave it open. It is asked after each way.
  mutating func otherWay(of action: Action) -> Action?
  /// The kind of an action, below ``StepCounts/kindCountMax``.
  func kind(of action: Action) -> Int
  /// What is remembered of the action that led to a state.
  func step(to state: State, by action: Action) -> Step
  /// Tells states apart, by everything that can influence what follows.
  func fingerprint(of state: State) -> Fingerprint
  /// What the way to the state has used up, where less of it leads to everything that more leads to.
  func spent(in state: State) -> Spent

  /// What the frontier keeps of a state.
  func waiting(_ state: State) -> Waiting
  /// Brings back a state that waits.
  mutating func state(_ waiting: Waiting, number: StateNumber, _ visited: borrowing VisitedStates<Step>) -> State
  /// Takes over a state that waits from the copy of the model that another core has.
  mutating func adopt(_ waiting: Waiting, from other: Self, core: Int) -> Waiting

  /// Notes a state that was met for the first time.
  ///
  /// - Parameter step: what led there; nil where the search begins.
  mutating func note(_ waiting: Waiting, by step: Step?, in coverage: inout Coverage)
  /// The way through these steps, the last of which breaks something.
  mutating func counterexample(_ steps: [Step], from start: Waiting, _ violation: Violation) -> Counterexample
}

extension SearchModel {
  mutating func otherWay(of action: Action) -> Action? { nil }
  func spent(in state: State) -> Spent { Spent(crashes: 0, compactions: 0) }
  mutating func adopt(_ waiting: Waiting, from other: Self, core: Int) -> Waiting { waiting }
}
