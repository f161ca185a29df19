/// Explores every reachable state of a model until a step causes a violation. All in-memory searches use this loop. Sharded searches
/// (`ModelShard`) keep their frontier in files instead, but share the code that expands a state.
///
/// The search visits the same states in the same order on any number of CPU cores. In each round, the cores expand a batch of frontier
/// states in parallel, and the results are then merged sequentially in frontier order. The path recorded for each state and the first
/// counterexample are therefore deterministic.
///
/// The loop is inlinable so that it is specialized for the models of other modules.
@usableFromInline
package struct Search<Model: SearchModel>: Sendable {
  /// The maximum number of states that the cores expand in parallel in one round. Larger rounds hold more results in memory, and smaller
  /// ones leave cores idle.
  @inlinable
  static var roundCountMax: Int { 2048 }

  @usableFromInline package var progress = SearchProgress()
  /// Model-specific coverage statistics.
  @usableFromInline package var coverage: Model.Coverage
  /// The number of state-changing steps of each kind.
  @usableFromInline package var changesByKind = Array(repeating: 0, count: StepCounts.kindCountMax)
  @usableFromInline package var counterexample: Model.Counterexample?

  @usableFromInline let order: SearchOrder
  @usableFromInline package let stepsMax: Int
  @usableFromInline let stopsWithinState: Bool
  @usableFromInline var expanders: [Expander<Model>]
  @usableFromInline var visited = VisitedStates<Model.Step>()
  @usableFromInline var frontier: Frontier<Model.Waiting>
  /// The initial states, indexed by state number.
  @usableFromInline var starts: [Model.Waiting] = []

  /// Creates a search.
  ///
  /// - Parameters:
  ///   - coverage: The initial, empty coverage.
  ///   - stepsMax: The depth at which states are no longer expanded.
  ///   - stopsWithinState: Whether to stop as soon as the state limit is reached, rather than finish expanding the current state.
  ///   - coreCount: The number of CPU cores to use. It does not affect the result.
  @inlinable
  package init(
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

  @inlinable
  mutating func begin() {
    for state in expanders[0].model.initialStates() {
      let model = expanders[0].model
      guard let number = visited.insertStart(model.fingerprint(of: state), budgetUsed: model.budgetUsed(in: state)) else { continue }
      starts.append(model.waiting(state))
      wait(Frontier.Item(state: starts[starts.count - 1], number: number, depth: 0, owner: 0))
      expanders[0].model.note(starts[starts.count - 1], by: nil, in: &coverage)
    }
    if let violation = expanders[0].model.violation, let start = starts.last {
      counterexample = expanders[0].model.counterexample([], from: start, violation)
    }
    updateProgress()
  }

  /// The first CPU core's copy of the model, together with the first initial state.
  @inlinable
  package var beginning: (model: Model, start: Model.Waiting) { (expanders[0].model, starts[0]) }

  /// Returns the path by which a state was first reached.
  @inlinable
  package func steps(to number: StateNumber) -> [Model.Step] { visited.path(to: number).steps }
}

extension Search {
  /// Continues the search, expanding up to `count` states.
  ///
  /// - Parameter statesMax: The maximum number of distinct states to visit.
  /// - Returns: False if the search is exhausted or has found a counterexample. Reaching `statesMax` does not count as either.
  @inlinable
  package mutating func search(states count: Int, statesMax: Int) -> Bool {
    var left = count
    while left > 0 && counterexample == nil && visited.count < statesMax {
      let done = searchRound(countMax: min(left, Self.roundCountMax), statesMax: statesMax)
      if done == 0 {
        progress.isExhausted = order == .breadthFirst || progress.statesCut == 0
        updateProgress()
        return false
      }
      left -= done
    }
    updateProgress()
    return counterexample == nil
  }

  @inlinable
  mutating func updateProgress() {
    progress.states = visited.count
    progress.frontier = frontier.count
  }

  /// Expands the next batch of states.
  ///
  /// - Returns: The number of states processed.
  @inlinable
  mutating func searchRound(countMax: Int, statesMax: Int) -> Int {
    let positions = frontier.next(countMax: countMax)
    if positions.isEmpty { return 0 }
    distribute(positions)
    work()
    return mergeResults(positions, statesMax: statesMax)
  }

  /// Distributes the states of a round evenly among the CPU cores. Where possible, a state stays with the core that found it.
  @inlinable
  mutating func distribute(_ positions: Range<Int>) {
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

  @inlinable
  mutating func work() {
    if expanders.count == 1 { return expanders[0].expand(visited) }
    let count = expanders.count
    let visited = visited
    expanders.withUnsafeMutableBufferPointer { buffer in
      // Safe because each thread uses its own expander and `visited` is not mutated until all have finished.
      nonisolated(unsafe) let expanders = buffer
      inParallel(count: count) { expanders[$0].expand(visited) }
    }
  }
}

extension Search {
  /// Merges the expanders' results in frontier order.
  ///
  /// - Returns: The number of states whose results were merged.
  @inlinable
  mutating func mergeResults(_ positions: Range<Int>, statesMax: Int) -> Int {
    var expansions = Array(repeating: 0, count: expanders.count)
    var candidates = expansions
    for position in positions {
      if counterexample != nil || visited.count >= statesMax { return position - positions.lowerBound }
      let core = expanders.indices.first {
        expansions[$0] < expanders[$0].expansions.count && expanders[$0].expansions[expansions[$0]].position == position
      }
      guard let core else { preconditionFailure("every state of a round was given to a core") }
      let expansion = expanders[core].expansions[expansions[core]]
      mergeResults(
        expansion, firstCandidate: candidates[core], of: frontier.removeNext(), core, statesMax: stopsWithinState ? statesMax : .max)
      expansions[core] += 1
      candidates[core] += expansion.candidateCount
    }
    return positions.count
  }

  /// Merges the result of expanding one state.
  @inlinable
  mutating func mergeResults(
    _ expansion: Expander<Model>.Expansion, firstCandidate first: Int, of item: Frontier<Model.Waiting>.Item, _ core: Int, statesMax: Int
  ) {
    for position in first..<first + expansion.candidateCount {
      mergeResults(expanders[core].candidates[position], of: item, core)
      if visited.count < statesMax { continue }
      progress.transitions += Int(expanders[core].candidates[position].triedCount)
      return
    }
    progress.transitions += expansion.counts.tried
    for kind in changesByKind.indices { changesByKind[kind] += expansion.counts.changed(kind) }
    if let (step, violation) = expansion.violation {
      let path = visited.path(to: item.number)
      // Use the first expander's model, because the initial states contain interned IDs that are only valid in that model.
      counterexample = expanders[0].model.counterexample(path.steps + [step], from: starts[Int(path.start)], violation)
    }
  }

  @inlinable
  mutating func mergeResults(_ candidate: Expander<Model>.Candidate, of item: Frontier<Model.Waiting>.Item, _ core: Int) {
    let number = visited.insert(candidate.fingerprint, budgetUsed: candidate.budgetUsed, parent: item.number, step: candidate.step)
    guard let number else { return }
    progress.depth = max(progress.depth, item.depth + 1)
    expanders[core].model.note(candidate.state, by: candidate.step, in: &coverage)
    wait(Frontier.Item(state: candidate.state, number: number, depth: item.depth + 1, owner: core))
  }

  /// Adds a state to the frontier, unless it is at the depth limit.
  @inlinable
  mutating func wait(_ item: consuming Frontier<Model.Waiting>.Item) {
    if item.depth < stepsMax { frontier.append(item) } else { progress.statesCut += 1 }
  }
}
