/// An error for a file of a sharded search that is missing, corrupt or from another search.
package struct ShardError: Error, Hashable, CustomStringConvertible {
  /// The file name, what is wrong, and what was expected.
  package let description: String

  init(_ file: String, _ problem: String, expected: String = "an unmodified checkpoint file") {
    description = "\(file): \(problem); expected \(expected)"
  }
}
