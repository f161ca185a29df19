import Dispatch

/// Goes through every state that a model leads to, until a step breaks something: the one loop behind every search in
/// memory. Shards keep their frontier in files, level by level (``ModelShard``); they step with the same function.
///
/// On several cores it meets the same states in the same order as on one. It goes in rounds: the cores look into so many states of the
/// frontier, each into some; then what they found is taken over in the order of the frontier, one after the other. So the first way that
/// reaches a state stays the one that is remembered, and the first counterexample stays the first.
struct Search<Model: SearchModel>: Sendable {
  /// How many states a round looks into at most. More would be kept in memory until they are taken over, fewer would leave cores waiting.
  private static var roundCountMax: Int { 2048 }

  /// How far it has come.
  private(set) var progress = SearchProgress()
  /// What it has met beside the number of states.
  private(set) var coverage: Model.Coverage
  /// How often each kind of step changed something.
  private(set) var changesByKind = Array(repeating: 0, count: StepCounts.kindCountMax)
  /// What was found.
  private(set) var counterexample: Model.Counterexample?

  private let order: SearchOrder
  let stepsMax: Int
  private let stopsWithinState: Bool
  private var expanders: [Expander<Model>]
  private var visited = VisitedStates<Model.Step>()
  private var frontier: Frontier<Model.Waiting>
  /// Where the search begins, by number.
  private var starts: [Model.Waiting] = []

  /// Prepares a search.
  ///
  /// - Parameters:
  ///   - coverage: of nothing.
  ///   - stepsMax: how many steps away from the start states are looked into no more.
  ///   - stopsWithinState: whether a search that has met as many states as it may stops at once. Otherwise it tries all steps of the state that
  ///     it looks into.
  ///   - coreCount: on how many cores. Nothing but the time that it takes depends on it.
  init(
    _ model: Model, coverage: Model.Coverage, order: SearchOrder = .breadthFirst, stepsMax: Int = .max, stopsWithinState: Bool = false,
    coreCount: Int = 1
  ) {
    self.coverage = coverage
    self.order = order
    self.stepsMax = stepsMax
    self.stopsWithinState = stopsWithinState
    frontier = Frontier(order)
    expanders = Array(repeating: Expander(model), count: order == .depthFirst ? 1 : max(coreCount, 1))
    begin()
  }

  private mutating func begin() {
    for state in expanders[0].model.initialStates() {
      let model = expanders[0].model
      guard let number = visited.insertStart(model.fingerprint(of: state), spent: model.spent(in: state)) else { continue }
      starts.append(model.waiting(state))
      wait(Frontier.Item(state: starts[starts.count - 1], number: number, depth: 0, owner: 0))
      expanders[0].model.note(starts[starts.count - 1], by: nil, in: &coverage)
    }
    if let violation = expanders[0].model.violation, let start = starts.last {
      counterexample = expanders[0].model.counterexample([], from: start, violation)
    }
    noteProgress()
  }

  /// The model, and the state that the search begins in first.
  var beginning: (model: Model, start: Model.Waiting) { (expanders[0].model, starts[0]) }

  /// The steps that have led to a state first.
  func steps(to number: StateNumber) -> [Model.Step] { visited.path(to: number).steps }
}

extension Search {
  /// Goes on and looks into so many states.
  ///
  /// - Parameter statesMax: how many different states are met at most.
  /// - Returns: whether there is more to do, but for that.
  mutating func search(states count: Int, statesMax: Int) -> Bool {
    var left = count
    while left > 0 && counterexample == nil && visited.count < statesMax {
      let done = searchRound(countMax: min(left, Self.roundCountMax), statesMax: statesMax)
      if done == 0 {
        progress.isExhausted = order == .breadthFirst || progress.statesCut == 0
        noteProgress()
        return false
      }
      left -= done
    }
    noteProgress()
    return counterexample == nil
  }

  private mutating func noteProgress() {
    progress.states = visited.count
    progress.frontier = frontier.count
  }

  /// Looks into the states that come next.
  ///
  /// - Returns: how many there were.
  private mutating func searchRound(countMax: Int, statesMax: Int) -> Int {
    let positions = frontier.next(countMax: countMax)
    if positions.isEmpty { return 0 }
    deal(positions)
    work()
    return takeOver(positions, statesMax: statesMax)
  }

  /// Shares out the states: each stays with its owner as long as nobody gets more than the others.
  private mutating func deal(_ positions: Range<Int>) {
    let share = (positions.count + expanders.count - 1) / expanders.count
    var counts = Array(repeating: 0, count: expanders.count)
    for position in positions { counts[frontier[position].owner] += 1 }
    var rooms = counts.map { max(share - $0, 0) }
    var lefts = counts.map { min(share, $0) }
    var taker = 0
    for position in positions {
      let item = frontier[position]
      if lefts[item.owner] > 0 {
        lefts[item.owner] -= 1
        expanders[item.owner].take(item.state, number: item.number, at: position)
        continue
      }
      while rooms[taker] == 0 { taker += 1 }
      rooms[taker] -= 1
      let owner = expanders[item.owner].model
      let state = expanders[taker].model.adopt(item.state, from: owner, core: item.owner)
      expanders[taker].take(state, number: item.number, at: position)
    }
  }

  private mutating func work() {
    if expanders.count == 1 { return expanders[0].expand(visited) }
    let count = expanders.count
    let visited = visited
    expanders.withUnsafeMutableBufferPointer { buffer in
      // Each core has an expander of its own, and nobody writes what is visited meanwhile.
      nonisolated(unsafe) let expanders = buffer
      DispatchQueue.concurrentPerform(iterations: count) { expanders[$0].expand(visited) }
    }
  }
}

extension Search {
  /// Takes over what was found, in the order of the frontier.
  ///
  /// - Returns: of how many states.
  private mutating func takeOver(_ positions: Range<Int>, statesMax: Int) -> Int {
    var expansions = Array(repeating: 0, count: expanders.count)
    var candidates = expansions
    for position in positions {
      if counterexample != nil || visited.count >= statesMax { return position - positions.lowerBound }
      let core = expanders.indices.first {
        expansions[$0] < expanders[$0].expansions.count && expanders[$0].expansions[expansions[$0]].position == position
      }
      guard let core else { preconditionFailure("every state of a round was given to a core") }
      let expansion = expanders[core].expansions[expansions[core]]
      takeOver(expansion, firstCandidate: candidates[core], of: frontier.removeNext(), core, statesMax: stopsWithinState ? statesMax : .max)
      expansions[core] += 1
      candidates[core] += expansion.candidateCount
    }
    return positions.count
  }

  /// Takes over what looking into a state brought about.
  private mutating func takeOver(
    _ expansion: Expander<Model>.Expansion, firstCandidate first: Int, of item: Frontier<Model.Waiting>.Item, _ core: Int, statesMax: Int
  ) {
    for position in first..<first + expansion.candidateCount {
      takeOver(expanders[core].candidates[position], of: item, core)
      if visited.count < statesMax { continue }
      progress.transitions += Int(expanders[core].candidates[position].triedCount)
      return
    }
    progress.transitions += expansion.counts.tried
    for kind in changesByKind.indices { changesByKind[kind] += expansion.counts.changed(kind) }
    if let (step, violation) = expansion.violation {
      let path = visited.path(to: item.number)
      // The expander whose numbers the start is in knows what is there.
      counterexample = expanders[0].model.counterexample(path.steps + [step], from: starts[Int(path.start)], violation)
    }
  }

  private mutating func takeOver(_ candidate: Expander<Model>.Candidate, of item: Frontier<Model.Waiting>.Item, _ core: Int) {
    let number = visited.insert(candidate.fingerprint, spent: candidate.spent, parent: item.number, step: candidate.step)
    guard let number else { return }
    progress.depth = max(progress.depth, item.depth + 1)
    expanders[core].model.note(candidate.state, by: candidate.step, in: &coverage)
    wait(Frontier.Item(state: candidate.state, number: number, depth: item.depth + 1, owner: core))
  }

  /// Lets a state wait, unless it is as many steps away from the start as schedules may have.
  private mutating func wait(_ item: consuming Frontier<Model.Waiting>.Item) {
    if item.depth < stepsMax { frontier.append(item) } else { progress.statesCut += 1 }
  }
}
