/// A file of states, each stored as its hash and its path. The prefix that a path shares with the previous one is omitted.
struct FrontierFile: Sendable {
  private(set) var file: ShardFile
  /// The hash and path of the state most recently added or read.
  private(set) var hash = StateHash()
  private(set) var path: ChoicePath = []
  /// The number of states added.
  private(set) var count = 0

  init(_ file: ShardFile) { self.file = file }

  mutating func add(_ hash: StateHash, _ path: ChoicePath) {
    let shared = path.commonPrefixLength(with: self.path)
    hash.write(to: &file)
    file.add(shared)
    file.add(all: path[shared...])
    self.path.replaceSubrange(shared..., with: path[shared...])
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
    guard shared <= path.count else { throw file.damaged }
    path.removeLast(path.count - shared)
    try file.next(into: &path)
    return true
  }
}
