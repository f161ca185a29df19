/// Writes a shard's new states for one search depth, in batches called pieces. Each piece consists of two files. One holds the paths to the
/// states and is deleted once the states are expanded. The other holds the states' hashes and is kept.
struct LevelWriter {
  private let place: ShardContext
  private let depth: Int
  private var level = ShardCheckpoint.Level()
  private var states: FrontierFile
  private var hashes: ShardFile

  init(depth: Int, place: ShardContext) {
    self.depth = depth
    self.place = place
    (states, hashes) = Self.emptyPiece(0, depth, place)
  }

  mutating func add(_ hash: StateHash, _ path: ChoicePath) throws {
    states.add(hash, path)
    hash.write(to: &hashes)
    if states.count == place.statesPerPiece { try writePiece() }
  }

  mutating func finish() throws -> ShardCheckpoint.Level {
    if states.count > 0 { try writePiece() }
    return level
  }

  private mutating func writePiece() throws {
    try states.file.write(at: place)
    try hashes.write(at: place)
    level.stateCount += states.count
    level.pieceCount += 1
    (states, hashes) = Self.emptyPiece(level.pieceCount, depth, place)
  }

  private static func emptyPiece(_ piece: Int, _ depth: Int, _ place: ShardContext) -> (FrontierFile, ShardFile) {
    (FrontierFile(ShardFile(place.statesName(depth, piece))), ShardFile(place.hashesName(depth, piece)))
  }
}
