/// States in a file, each as its hash and the way to it. Neighbours share the beginning of their ways, which is written once.
struct FrontierFile: Sendable {
  private(set) var file: ShardFile
  /// The state that was added or read last.
  private(set) var hash = StateHash()
  private(set) var way: Way = []
  /// How many were added.
  private(set) var count = 0

  init(_ file: ShardFile) { self.file = file }

  mutating func add(_ hash: StateHash, _ way: Way) {
    let shared = way.sharedCount(with: self.way)
    hash.write(to: &file)
    file.add(shared)
    file.add(all: way[shared...])
    self.way.replaceSubrange(shared..., with: way[shared...])
    self.hash = hash
    count += 1
  }

  /// Reads the next state.
  ///
  /// - Returns: whether there was one.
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
