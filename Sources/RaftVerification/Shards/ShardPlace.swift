/// Which share of a search is meant, and where it meets the others.
public struct ShardPlace: Sendable {
  let shard: Shard
  let files: any SearchFiles
  let title: String
  var statesPerPiece: Int

  /// - Parameters:
  ///   - title: tells this search from all others. Files with another title are refused.
  ///   - statesPerPiece: how many states are looked into between two checkpoints.
  public init(_ shard: Shard, files: any SearchFiles, title: String, statesPerPiece: Int = 100_000) {
    self.shard = shard
    self.files = files
    self.title = "\(title), shards \(shard.count)"
    self.statesPerPiece = statesPerPiece
  }
}

/// The names of the files, by depth and piece.
extension ShardPlace {
  func statesName(_ depth: Int, _ piece: Int) -> String { "states-\(shard.number).\(depth).\(piece)" }
  func hashesName(_ depth: Int, _ piece: Int) -> String { "hashes-\(shard.number).\(depth).\(piece)" }
  static func foundName(by finder: Int, for owner: Int, _ depth: Int, _ piece: Int) -> String {
    "found-\(finder)-for-\(owner).\(depth).\(piece)"
  }
}
