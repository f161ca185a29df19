/// A file of a shared search that cannot be used.
public struct ShardError: Error, Hashable, CustomStringConvertible {
  /// The file's name, what is wrong, and what was expected.
  public let description: String

  init(_ file: String, _ problem: String, expected: String = "the file as the search has written it") {
    description = "\(file): \(problem); expected \(expected)"
  }
}
