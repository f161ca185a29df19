/// The way to a state: which start, and then which choice at each step. It means the same in every process, as the numbers in a model do not.
typealias Way = [UInt32]

extension Way {
  /// How many choices two ways begin with alike.
  func sharedCount(with other: Way) -> Int {
    var shared = 0
    while shared < count && shared < other.count && self[shared] == other[shared] { shared += 1 }
    return shared
  }
}

/// Goes along ways through a model. It keeps the states on the last way, so that the way to a neighbour costs a step or two.
struct Walker<Model: SearchModel>: Sendable {
  /// A choice is the position of an action, times this, plus the way in which the action ends.
  private static var endingsMax: UInt32 { 1 << 9 }

  private(set) var model: Model
  let starts: [Model.State]
  private var way: Way = []
  private var states: [Model.State] = []
  private var steps: [Model.Step] = []
  /// What may happen in each of the states. The lists are used again.
  private var actions: [[Model.Action]] = []

  init(_ model: Model) {
    self.model = model
    starts = self.model.initialStates()
  }

  /// Goes to the end of a way.
  ///
  /// - Returns: the state there; nil where the model has no such way.
  mutating func walk(_ target: Way) -> Model.State? {
    let shared = way.sharedCount(with: target)
    way.removeLast(way.count - shared)
    states.removeLast(states.count - shared)
    steps.removeLast(steps.count - max(shared - 1, 0))
    for choice in target[shared...] {
      guard let state = way.isEmpty ? starts.dropFirst(Int(choice)).first : take(choice) else { return nil }
      if actions.count == way.count { actions.append([]) }
      if model.isWithinBoundary(state) { model.listActions(in: state, into: &actions[way.count]) } else { actions[way.count] = [] }
      way.append(choice)
      states.append(state)
    }
    return states.last
  }

  private mutating func take(_ choice: UInt32) -> Model.State? {
    let (position, ending) = choice.quotientAndRemainder(dividingBy: Self.endingsMax)
    guard let state = states.last, let first = actions[way.count - 1].dropFirst(Int(position)).first else { return nil }
    var (action, next) = (first, model.next(after: first, from: state))
    for _ in 0..<ending {
      guard let other = model.otherWay(of: first) else { return nil }
      (action, next) = (other, model.next(after: other, from: state))
    }
    if let next { steps.append(model.step(to: next, by: action)) }
    return next
  }

  /// Tries every choice at the end of the last way, until one breaks something.
  ///
  /// - Parameter found: hears of each choice that leads to a state within the boundary.
  /// - Returns: how many were tried, and the one that breaks something.
  mutating func expand(found: (UInt32, Model.State, Model) -> Void) -> (triedCount: Int, breaking: UInt32?) {
    func choice(of next: Successor) -> UInt32 { UInt32(next.position) * Self.endingsMax + UInt32(next.ending) }
    let (triedCount, breaking) = model.tryAll(actions[way.count - 1], from: states[way.count - 1]) { next, _, successor, model in
      found(choice(of: successor), next, model)
    }
    return (triedCount, breaking.map { choice(of: $0.successor) })
  }

  /// The counterexample at the end of a way; nil where nothing breaks there.
  mutating func counterexample(_ target: Way) -> Model.Counterexample? {
    guard walk(target.dropLast()) != nil, walk(target) != nil, let violation = model.violation else { return nil }
    return model.counterexample(steps, from: model.waiting(states[0]), violation)
  }
}
