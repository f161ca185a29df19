import StateSearch

/// The path to a state: the index of an initial state, then the choice made at each step. A path identifies the same state in every
/// process, whereas a model's interned IDs are local to one process.
typealias ChoicePath = [UInt32]

extension ChoicePath {
  /// The length of the common prefix of two paths.
  func commonPrefixLength(with other: ChoicePath) -> Int {
    var shared = 0
    while shared < count && shared < other.count && self[shared] == other[shared] { shared += 1 }
    return shared
  }
}

/// Replays paths through a model. It caches the states along the last path, so replaying a similar one takes only a step or two.
struct PathReplayer<Model: SearchModel>: Sendable {
  /// The maximum number of variants of one action. A path encodes each step as `actionPosition * variantsMax + variant`.
  private static var variantsMax: UInt32 { 1 << 9 }

  private(set) var model: Model
  let starts: [Model.State]
  private var path: ChoicePath = []
  private var states: [Model.State] = []
  private var steps: [Model.Step] = []
  /// The enabled actions of each cached state. The arrays are reused to avoid allocations.
  private var actions: [[Model.Action]] = []

  init(_ model: Model) {
    self.model = model
    starts = self.model.initialStates()
  }

  /// Replays a path.
  ///
  /// - Returns: The final state, or nil if the path is not valid in this model.
  mutating func walk(_ target: ChoicePath) -> Model.State? {
    let shared = path.commonPrefixLength(with: target)
    path.removeLast(path.count - shared)
    states.removeLast(states.count - shared)
    steps.removeLast(steps.count - max(shared - 1, 0))
    for choice in target[shared...] {
      guard let state = path.isEmpty ? starts.dropFirst(Int(choice)).first : take(choice) else { return nil }
      if actions.count == path.count { actions.append([]) }
      if model.isWithinBoundary(state) { model.listActions(in: state, into: &actions[path.count]) } else { actions[path.count] = [] }
      path.append(choice)
      states.append(state)
    }
    return states.last
  }

  private mutating func take(_ choice: UInt32) -> Model.State? {
    let (position, ending) = choice.quotientAndRemainder(dividingBy: Self.variantsMax)
    guard let state = states.last, let first = actions[path.count - 1].dropFirst(Int(position)).first else { return nil }
    var action = first
    var next = model.next(after: first, from: state)
    for _ in 0..<ending {
      guard let other = model.nextVariant(of: first) else { return nil }
      (action, next) = (other, model.next(after: other, from: state))
    }
    if let next { steps.append(model.step(to: next, by: action)) }
    return next
  }

  /// Tries every choice enabled in the last state of the current path, stopping at the first violation.
  ///
  /// - Parameter found: Called for each choice that leads to a state within the search's bounds.
  /// - Returns: The number of choices tried, and the violating choice, if any.
  mutating func expand(found: (UInt32, Model.State, Model) -> Void) -> (triedCount: Int, breaking: UInt32?) {
    func choice(of next: Successor) -> UInt32 { UInt32(next.position) * Self.variantsMax + UInt32(next.ending) }
    let (triedCount, breaking) = model.tryAll(actions[path.count - 1], from: states[path.count - 1]) { next, _, successor, model in
      found(choice(of: successor), next, model)
    }
    return (triedCount, breaking.map { choice(of: $0.successor) })
  }

  /// Returns the counterexample for a path, or nil if the path does not end in a violation.
  mutating func counterexample(_ target: ChoicePath) -> Model.Counterexample? {
    guard walk(target.dropLast()) != nil, walk(target) != nil, let violation = model.violation else { return nil }
    return model.counterexample(steps, from: model.waiting(states[0]), violation)
  }
}
