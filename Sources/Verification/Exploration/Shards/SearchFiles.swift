/// File storage that all shards of a search can access, such as a shared directory.
package protocol SearchFiles: Sendable {
  /// Returns the contents of a file, or nil if it does not exist.
  func read(_ name: String) throws -> [UInt8]?
  /// Writes a file durably and atomically, replacing any file with that name. Readers must never see a partial file.
  func write(_ name: String, _ bytes: [UInt8]) throws
  /// Removes a file if it exists.
  func remove(_ name: String)
}
