/// How far one shard has come. It is written behind the files that it speaks of, so it is both the checkpoint and the word to the others.
struct ShardLedger: Sendable {
  /// The shard's states at one depth.
  struct Level: Sendable {
    var stateCount = 0
    /// In how many files they are.
    var pieceCount = 0
    /// How many of these files were looked into, and how many states and transitions that was.
    var piecesDone = 0
    var statesDone = 0
    var transitions = 0
  }

  var levels: [Level] = []
  /// The first way from the last depth that breaks something; empty for none.
  var breaking: Way = []

  /// Whether the shard has nothing more to do at a depth.
  func hasFinished(_ depth: Int, stepsMax: Int) -> Bool {
    depth < levels.count && (depth == stepsMax || !breaking.isEmpty || levels[depth].piecesDone == levels[depth].pieceCount)
  }

  static func name(_ shard: Int) -> String { "shard-\(shard)" }
}

extension ShardLedger {
  /// Reads the ledger of a shard. One that has not begun has an empty one. It holds the title itself, so that an error can name it.
  init(of shard: Int, at place: ShardPlace) throws {
    guard var file = try ShardFile(Self.name(shard), ifIn: place.files, title: "") else { return }
    var title: [UInt8] = []
    try file.next(into: &title)
    guard title.elementsEqual(place.title.utf8) else {
      throw ShardError(
        file.name, "belongs to another search (\(String(decoding: title, as: UTF8.self)))",
        expected: "its options and as many shards or jobs, or another directory")
    }
    try file.next(into: &breaking)
    while !file.isAtEnd {
      levels.append(
        try Level(
          stateCount: file.next(), pieceCount: file.next(), piecesDone: file.next(), statesDone: file.next(), transitions: file.next()))
    }
  }

  func write(at place: ShardPlace) throws {
    var file = ShardFile(Self.name(place.shard.number))
    file.add(all: place.title.utf8)
    file.add(all: breaking)
    for level in levels {
      for number in [level.stateCount, level.pieceCount, level.piecesDone, level.statesDone, level.transitions] { file.add(number) }
    }
    try file.write(to: place.files, title: "")
  }
}
