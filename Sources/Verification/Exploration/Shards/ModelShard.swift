import Raft
import StateSearch

/// The implementation of ``SearchShard``, generic over the model.
struct ModelShard<Model: SearchModel>: SearchShard {
  private let place: ShardContext
  private let stepsMax: Int
  private var walker: PathReplayer<Model>
  private var checkpoint = ShardCheckpoint()
  private var visited = StateHashes()

  init(_ model: Model, stepsMax: Int, place: ShardContext) {
    self.place = place
    self.stepsMax = stepsMax
    walker = PathReplayer(model)
  }

  private var depth: Int { checkpoint.levels.count - 1 }

  private func allCheckpoints() throws -> [ShardCheckpoint] { try (1...place.shard.count).map { try ShardCheckpoint(of: $0, at: place) } }

  /// Returns a state's hash and the index of the shard that owns the state. Each is derived from a different half of the fingerprint.
  private static func locate(_ state: Model.State, _ model: Model, shardCount: Int) -> (hash: StateHash, owner: Int) {
    let fingerprint = model.fingerprint(of: state)
    return (StateHash(fingerprint, budgetUsed: model.budgetUsed(in: state)), Int(fingerprint.low % UInt64(shardCount)))
  }

  /// Whether the search ends after `depth`. Call this only when all shards have finished that depth.
  private func ends(at depth: Int, _ checkpoints: [ShardCheckpoint]) -> Bool {
    depth == stepsMax || checkpoints.allSatisfy { $0.levels[depth].stateCount == 0 }
      || checkpoints.contains { !$0.breaking.isEmpty && $0.levels.count == depth + 1 }
  }

  mutating func advance() throws -> ShardStatus {
    if checkpoint.levels.isEmpty {
      try begin()
    } else if !checkpoint.hasFinished(depth, stepsMax: stepsMax) {
      try expandPiece()
    } else {
      let checkpoints = try allCheckpoints()
      let late = checkpoints.indices.filter { !checkpoints[$0].hasFinished(depth, stepsMax: stepsMax) }
      if !late.isEmpty { return .waiting(for: late.map { $0 + 1 }) }
      if ends(at: depth, checkpoints) { return .finished }
      try gather(checkpoints)
    }
    return .worked
  }

  mutating func report() throws -> (progress: SearchProgress, counterexample: Model.Counterexample?) {
    let checkpoints = try allCheckpoints()
    var progress = SearchProgress()
    for (depth, level) in checkpoints.flatMap({ $0.levels.enumerated() }) where level.stateCount > 0 {
      progress.states += level.stateCount
      progress.transitions += level.transitions
      progress.depth = max(progress.depth, depth)
      if depth == stepsMax { progress.statesCut += level.stateCount } else { progress.frontier += level.stateCount - level.statesDone }
    }
    if let finder = checkpoints.enumerated().filter({ !$1.breaking.isEmpty }).min(by: {
      $0.1.breaking.lexicographicallyPrecedes($1.1.breaking)
    }
    ) {
      guard let found = walker.counterexample(finder.element.breaking) else { throw foreign(ShardCheckpoint.name(finder.offset + 1)) }
      return (progress, found)
    }
    let last = max(checkpoints[0].levels.count - 1, 0)
    progress.isExhausted = checkpoints.allSatisfy { $0.hasFinished(last, stepsMax: stepsMax) } && ends(at: last, checkpoints)
    return (progress, nil)
  }

  private func foreign(_ name: String) -> ShardError {
    ShardError(name, "produces different states in this build", expected: "the build that started this search")
  }
}

extension ModelShard {
  /// Resumes from the last checkpoint, or starts with this shard's share of the initial states.
  private mutating func begin() throws {
    checkpoint = try allCheckpoints()[place.shard.number - 1]
    for (depth, level) in checkpoint.levels.enumerated() {
      for piece in 0..<level.pieceCount {
        var file = try ShardFile(place.hashesName(depth, piece), at: place)
        while !file.isAtEnd { visited.insert(try StateHash(from: &file)) }
      }
    }
    guard checkpoint.levels.isEmpty else { return }
    var writer = LevelWriter(depth: 0, place: place)
    for (number, start) in walker.starts.enumerated() {
      let (hash, owner) = Self.locate(start, walker.model, shardCount: place.shard.count)
      if owner + 1 == place.shard.number && visited.insert(hash) { try writer.add(hash, [UInt32(number)]) }
    }
    checkpoint.levels.append(try writer.finish())
    try checkpoint.write(at: place)
  }

  /// Reads the successor states that belong to this shard, whichever shard found them. Writes the unvisited states to this shard's files
  /// for the next depth.
  private mutating func gather(_ checkpoints: [ShardCheckpoint]) throws {
    let names = checkpoints.enumerated().map { finder, checkpoint in
      (0..<checkpoint.levels[depth].pieceCount).map { ShardContext.foundName(by: finder + 1, for: place.shard.number, depth, $0) }
    }
    var writer = LevelWriter(depth: depth + 1, place: place)
    try StateMerge(names: names, place: place).read { hash, path in
      if visited.insert(hash) { try writer.add(hash, path) }
    }
    checkpoint.levels.append(try writer.finish())
    try checkpoint.write(at: place)
    for name in names.joined() { place.files.remove(name) }
  }

  // Expands the next batch of states and writes a checkpoint.
  //
  // Callers go through a protocol, which hides the model's type from the compiler. Explicit specialization halves the running time.
  @_specialize(where Model == ClusterModel<MacroSteps>) @_specialize(where Model == ClusterModel<SingleMessages>) @inline(never)
  private mutating func expandPiece() throws {
    let (depth, piece) = (depth, checkpoint.levels[depth].piecesDone)
    var states = FrontierFile(try ShardFile(place.statesName(depth, piece), at: place))
    var found = (1...place.shard.count).map {
      FrontierFile(ShardFile(ShardContext.foundName(by: place.shard.number, for: $0, depth, piece)))
    }
    // A state's duplicates are usually found soon after it, so a small cache of recent hashes avoids writing most of them.
    var recent = [StateHash](repeating: StateHash(), count: 2 << (Int.bitWidth - place.statesPerPiece.leadingZeroBitCount))
    while checkpoint.breaking.isEmpty, try states.advance() {
      guard let state = walker.walk(states.path), Self.locate(state, walker.model, shardCount: 1).hash == states.hash else {
        throw foreign(states.file.name)
      }
      expand(behind: states.path, into: &found, &recent)
    }
    for states in found { try states.file.write(at: place) }
    checkpoint.levels[depth].piecesDone += 1
    try checkpoint.write(at: place)
    place.files.remove(states.file.name)
  }

  private mutating func expand(behind path: ChoicePath, into found: inout [FrontierFile], _ recent: inout [StateHash]) {
    var longer = path + [0]
    let own = place.shard.number - 1
    let (triedCount, breaking) = walker.expand { [visited] choice, next, model in
      let (hash, owner) = Self.locate(next, model, shardCount: found.count)
      let position = hash.place(among: recent.count)
      if hash.isCovered(by: recent[position]) { return }
      recent[position] = hash
      if owner == own && visited.covers(hash) { return }
      longer[path.count] = choice
      found[owner].add(hash, longer)
    }
    checkpoint.levels[depth].statesDone += 1
    checkpoint.levels[depth].transitions += triedCount
    if let breaking { checkpoint.breaking = path + [breaking] }
  }
}

extension Search {
  /// Returns one shard of this search, starting from the initial states.
  func shard(_ place: ShardContext) -> ModelShard<Model> { ModelShard(beginning.model, stepsMax: stepsMax, place: place) }
}
