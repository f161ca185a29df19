import Raft

/// A state machine that a ``Search`` can explore. Like `Model` in the Stateright model checker, it defines the initial states, the actions,
/// the transitions, the safety properties and the bounds.
///
/// Each CPU core has its own copy of the model. A copy may cache results, but the cache must not affect its answers.
@usableFromInline
package protocol SearchModel: Sendable {
  associatedtype State: Sendable
  /// The form in which a state is queued for expansion: either the whole state, or `Void` if the state can be rebuilt from its path.
  associatedtype Waiting: Sendable
  /// A transition that can be enabled in a state.
  associatedtype Action: Sendable
  /// The stored form of an action that the search has taken. The search uses these steps to reconstruct the path to a state.
  associatedtype Step: Sendable
  /// A description of a violated property.
  associatedtype Violation: Sendable
  /// A path that ends in a violation.
  associatedtype Counterexample: Sendable
  /// Model-specific coverage statistics.
  associatedtype Coverage: Sendable

  /// Returns the initial states. If ``violation`` is set afterwards, the last of them already violates a property.
  mutating func initialStates() -> [State]
  /// Lists the actions enabled in a state, in an order that depends only on the state.
  func listActions(in state: State, into actions: inout [Action])
  /// Returns the state after an action, or nil if the action has no effect. Updates ``violation``.
  mutating func next(after action: Action, from state: State) -> State?
  /// The violation caused by the last action, if any.
  var violation: Violation? { get }
  /// Whether a state is within the search's bounds, so that the search should continue from it.
  func isWithinBoundary(_ state: State) -> Bool

  /// Returns an untried variant of a nondeterministic action, or nil if none is left. Called after each variant has been tried.
  mutating func nextVariant(of action: Action) -> Action?
  /// Returns the action's kind, which must be less than ``StepCounts/kindCountMax``.
  func kind(of action: Action) -> Int
  /// Returns the `Step` to store in a path for the action that led to `state`.
  func step(to state: State, by action: Action) -> Step
  /// Returns a fingerprint of everything in the state that can affect future behavior.
  func fingerprint(of state: State) -> Fingerprint
  /// Returns the number of crashes and compactions used to reach the state. If two states differ only in these counts, everything that is
  /// possible from the state with the higher counts must also be possible from the state with the lower counts.
  func budgetUsed(in state: State) -> BudgetUsed

  /// Converts a state to the form in which it is queued for expansion.
  func waiting(_ state: State) -> Waiting
  /// Restores a state from the form in which it was queued for expansion.
  mutating func state(_ waiting: Waiting, number: StateNumber, _ visited: borrowing VisitedStates<Step>) -> State
  /// Imports a queued state from another CPU core's copy of the model.
  mutating func adopt(_ waiting: Waiting, from other: Self, core: Int) -> Waiting

  /// Records a newly discovered state in `coverage`.
  ///
  /// - Parameter step: The step that led to it, or nil for an initial state.
  mutating func note(_ waiting: Waiting, by step: Step?, in coverage: inout Coverage)
  /// Builds a counterexample from a path whose last step causes `violation`.
  mutating func counterexample(_ steps: [Step], from start: Waiting, _ violation: Violation) -> Counterexample
}

extension SearchModel {
  @inlinable package mutating func nextVariant(of action: Action) -> Action? { nil }
  @inlinable package func budgetUsed(in state: State) -> BudgetUsed { BudgetUsed(crashes: 0, compactions: 0) }
  @inlinable package mutating func adopt(_ waiting: Waiting, from other: Self, core: Int) -> Waiting { waiting }
}
