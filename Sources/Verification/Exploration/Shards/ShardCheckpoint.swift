/// The progress of one shard. It is written after the files that it refers to, so it serves both as a checkpoint and as the signal to other
/// shards that those files are complete.
struct ShardCheckpoint: Sendable {
  /// The shard's states at one depth.
  struct Level: Sendable {
    var stateCount = 0
    /// The number of files that the states are split into.
    var pieceCount = 0
    /// The number of files at this depth that have been fully expanded. `statesDone` and `transitions` are the numbers of states and
    /// transitions processed so far.
    var piecesDone = 0
    var statesDone = 0
    var transitions = 0
  }

  var levels: [Level] = []
  /// The first path to a safety violation that this shard found while expanding its deepest level, or empty if it found none.
  var breaking: ChoicePath = []

  /// Whether the shard has no work left at `depth`.
  func hasFinished(_ depth: Int, stepsMax: Int) -> Bool {
    depth < levels.count && (depth == stepsMax || !breaking.isEmpty || levels[depth].piecesDone == levels[depth].pieceCount)
  }

  static func name(_ shard: Int) -> String { "shard-\(shard)" }
}

extension ShardCheckpoint {
  /// Reads a shard's checkpoint, which is empty if the shard has not started. Throws if the checkpoint belongs to a different search. Each
  /// checkpoint stores the full title of its search, so that the error can name that search.
  init(of shard: Int, at place: ShardContext) throws {
    guard var file = try ShardFile(Self.name(shard), ifIn: place.files, title: "") else { return }
    var title: [UInt8] = []
    try file.next(into: &title)
    guard title.elementsEqual(place.title.utf8) else {
      throw ShardError(
        file.name, "belongs to another search (\(String(decoding: title, as: UTF8.self)))",
        expected: "the same options and number of shards or jobs, or another directory")
    }
    try file.next(into: &breaking)
    while !file.isAtEnd {
      levels.append(
        try Level(
          stateCount: file.next(), pieceCount: file.next(), piecesDone: file.next(), statesDone: file.next(), transitions: file.next()))
    }
  }

  func write(at place: ShardContext) throws {
    var file = ShardFile(Self.name(place.shard.number))
    file.add(all: place.title.utf8)
    file.add(all: breaking)
    for level in levels {
      for number in [level.stateCount, level.pieceCount, level.piecesDone, level.statesDone, level.transitions] { file.add(number) }
    }
    try file.write(to: place.files, title: "")
  }
}
