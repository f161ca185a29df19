/// A file of states, each stored as its hash and its path. The prefix that a path shares with the previous one is omitted.
struct FrontierFile: Sendable {
  private(set) var file: ShardFile
  /// The state most recently added or read.
  private(set) var hash = StateHash()
  private(set) var way: Way = []
  /// The number of states added.
  private(set) var count = 0

  init(_ file: ShardFile) { self.file = file }

  mutating func add(_ hash: StateHash, _ way: Way) {
    let shared = way.commonPrefixLength(with: self.way)
    hash.write(to: &file)
    file.add(shared)
    file.add(all: way[shared...])
    self.way.replaceSubrange(shared..., with: way[shared...])
    self.hash = hash
    count += 1
  }

  /// Reads the next state.
  ///
  /// - Returns: False at the end of the file.
  mutating func advance() throws -> Bool {
    if file.isAtEnd { return false }
    hash = try StateHash(from: &file)
    let shared = try file.next(Int.self)
    guard shared <= way.count else { throw file.damaged }
    way.removeLast(way.count - shared)
    try file.next(into: &way)
    return true
  }
}
