/// Identifies one shard of a search and the files that it shares with the other shards.
package struct ShardContext: Sendable {
  let shard: Shard
  let files: any SearchFiles
  let title: String
  var statesPerPiece: Int

  /// Creates the description of one shard.
  ///
  /// - Parameters:
  ///   - title: Uniquely identifies the search. Files written under another title are rejected.
  ///   - statesPerPiece: The number of states to expand between checkpoints.
  package init(_ shard: Shard, files: any SearchFiles, title: String, statesPerPiece: Int = 100_000) {
    self.shard = shard
    self.files = files
    self.title = "\(title), shards \(shard.count)"
    self.statesPerPiece = statesPerPiece
  }
}

/// The names of a shard's files. Each name includes the search depth and the number of the batch of states (`piece`).
extension ShardContext {
  func statesName(_ depth: Int, _ piece: Int) -> String { "states-\(shard.number).\(depth).\(piece)" }
  func hashesName(_ depth: Int, _ piece: Int) -> String { "hashes-\(shard.number).\(depth).\(piece)" }
  static func foundName(by finder: Int, for owner: Int, _ depth: Int, _ piece: Int) -> String {
    "found-\(finder)-for-\(owner).\(depth).\(piece)"
  }
}
