/// Files that all shards of a search can reach, such as a directory that their machines share.
public protocol SearchFiles: Sendable {
  /// All of a file; nil where there is none.
  func read(_ name: String) throws -> [UInt8]?
  /// Writes a file durably, in place of any of that name. Nobody may ever read a part of it.
  func write(_ name: String, _ bytes: [UInt8]) throws
  /// Removes a file, if it is there.
  func remove(_ name: String)
}
