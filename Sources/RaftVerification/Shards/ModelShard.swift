import Raft

/// The implementation of ``SearchShard``, generic over the model.
struct ModelShard<Model: SearchModel>: SearchShard {
  private let place: ShardPlace
  private let stepsMax: Int
  private var walker: PathReplayer<Model>
  private var ledger = ShardCheckpoint()
  private var visited = StateHashes()

  init(_ model: Model, stepsMax: Int, place: ShardPlace) {
    (self.place, self.stepsMax) = (place, stepsMax)
    walker = PathReplayer(model)
  }

  private var depth: Int { ledger.levels.count - 1 }

  private func allLedgers() throws -> [ShardCheckpoint] { try (1...place.shard.count).map { try ShardCheckpoint(of: $0, at: place) } }

  /// Returns a state's hash and the index of the shard that owns it. The two use different halves of the fingerprint.
  private static func locate(_ state: Model.State, _ model: Model, shardCount: Int) -> (hash: StateHash, owner: Int) {
    let fingerprint = model.fingerprint(of: state)
    return (StateHash(fingerprint, spent: model.spent(in: state)), Int(fingerprint.low % UInt64(shardCount)))
  }

  /// Whether the search is over after `depth`, which all shards must have finished.
  private func ends(at depth: Int, _ ledgers: [ShardCheckpoint]) -> Bool {
    depth == stepsMax || ledgers.allSatisfy { $0.levels[depth].stateCount == 0 }
      || ledgers.contains { !$0.breaking.isEmpty && $0.levels.count == depth + 1 }
  }

  mutating func advance() throws -> ShardStatus {
    if ledger.levels.isEmpty {
      try begin()
    } else if !ledger.hasFinished(depth, stepsMax: stepsMax) {
      try expandPiece()
    } else {
      let ledgers = try allLedgers()
      let late = ledgers.indices.filter { !ledgers[$0].hasFinished(depth, stepsMax: stepsMax) }
      if !late.isEmpty { return .waiting(for: late.map { $0 + 1 }) }
      if ends(at: depth, ledgers) { return .finished }
      try gather(ledgers)
    }
    return .worked
  }

  mutating func report() throws -> (progress: SearchProgress, counterexample: Model.Counterexample?) {
    let ledgers = try allLedgers()
    var progress = SearchProgress()
    for (depth, level) in ledgers.flatMap({ $0.levels.enumerated() }) where level.stateCount > 0 {
      progress.states += level.stateCount
      progress.transitions += level.transitions
      progress.depth = max(progress.depth, depth)
      if depth == stepsMax { progress.statesCut += level.stateCount } else { progress.frontier += level.stateCount - level.statesDone }
    }
    if let finder = ledgers.enumerated().filter({ !$1.breaking.isEmpty }).min(by: { $0.1.breaking.lexicographicallyPrecedes($1.1.breaking) }
    ) {
      guard let found = walker.counterexample(finder.element.breaking) else { throw foreign(ShardCheckpoint.name(finder.offset + 1)) }
      return (progress, found)
    }
    let last = max(ledgers[0].levels.count - 1, 0)
    progress.isExhausted = ledgers.allSatisfy { $0.hasFinished(last, stepsMax: stepsMax) } && ends(at: last, ledgers)
    return (progress, nil)
  }

  private func foreign(_ name: String) -> ShardError {
    ShardError(name, "produces different states in this build", expected: "the build that started this search")
  }
}

extension ModelShard {
  /// Resumes from the last checkpoint, or starts with this shard's share of the initial states.
  private mutating func begin() throws {
    ledger = try allLedgers()[place.shard.number - 1]
    for (depth, level) in ledger.levels.enumerated() {
      for piece in 0..<level.pieceCount {
        var file = try ShardFile(place.hashesName(depth, piece), at: place)
        while !file.isAtEnd { visited.insert(try StateHash(from: &file)) }
      }
    }
    guard ledger.levels.isEmpty else { return }
    var writer = LevelWriter(depth: 0, place: place)
    for (number, start) in walker.starts.enumerated() {
      let (hash, owner) = Self.locate(start, walker.model, shardCount: place.shard.count)
      if owner + 1 == place.shard.number && visited.insert(hash) { try writer.add(hash, [UInt32(number)]) }
    }
    ledger.levels.append(try writer.finish())
    try ledger.write(at: place)
  }

  /// Merges the successors that all shards found for this shard, and writes the new ones as the next depth.
  private mutating func gather(_ ledgers: [ShardCheckpoint]) throws {
    let names = ledgers.enumerated().map { finder, ledger in
      (0..<ledger.levels[depth].pieceCount).map { ShardPlace.foundName(by: finder + 1, for: place.shard.number, depth, $0) }
    }
    var writer = LevelWriter(depth: depth + 1, place: place)
    try StateMerge(names: names, place: place).read { hash, way in
      if visited.insert(hash) { try writer.add(hash, way) }
    }
    ledger.levels.append(try writer.finish())
    try ledger.write(at: place)
    for name in names.joined() { place.files.remove(name) }
  }

  // Callers go through a protocol, which hides the model's type from the compiler. Specializing halves the running time.
  @_specialize(where Model == ClusterModel<MacroSteps>) @_specialize(where Model == ClusterModel<SingleMessages>) @inline(never)
  private mutating func expandPiece() throws {
    let (depth, piece) = (depth, ledger.levels[depth].piecesDone)
    var states = FrontierFile(try ShardFile(place.statesName(depth, piece), at: place))
    var found = (1...place.shard.count).map { FrontierFile(ShardFile(ShardPlace.foundName(by: place.shard.number, for: $0, depth, piece))) }
    // Most duplicates occur close together, so a small cache avoids writing them twice.
    var recent = [StateHash](repeating: StateHash(), count: 2 << (Int.bitWidth - place.statesPerPiece.leadingZeroBitCount))
    while ledger.breaking.isEmpty, try states.advance() {
      guard let state = walker.walk(states.way), Self.locate(state, walker.model, shardCount: 1).hash == states.hash else {
        throw foreign(states.file.name)
      }
      expand(behind: states.way, into: &found, &recent)
    }
    for states in found { try states.file.write(at: place) }
    ledger.levels[depth].piecesDone += 1
    try ledger.write(at: place)
    place.files.remove(states.file.name)
  }

  private mutating func expand(behind way: Way, into found: inout [FrontierFile], _ recent: inout [StateHash]) {
    var longer = way + [0]
    let own = place.shard.number - 1
    let (triedCount, breaking) = walker.expand { [visited] choice, next, model in
      let (hash, owner) = Self.locate(next, model, shardCount: found.count)
      let position = hash.place(among: recent.count)
      if hash.isCovered(by: recent[position]) { return }
      recent[position] = hash
      if owner == own && visited.covers(hash) { return }
      longer[way.count] = choice
      found[owner].add(hash, longer)
    }
    ledger.levels[depth].statesDone += 1
    ledger.levels[depth].transitions += triedCount
    if let breaking { ledger.breaking = way + [breaking] }
  }
}

extension Search {
  /// Returns one shard of this search, starting from the initial states.
  func shard(_ place: ShardPlace) -> ModelShard<Model> { ModelShard(beginning.model, stepsMax: stepsMax, place: place) }
}
