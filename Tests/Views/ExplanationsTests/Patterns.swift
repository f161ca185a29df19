import Foundation

/// Caches regexes. Swift parses a regex literal each time it is evaluated, which would dominate the run time of these tests.
enum Patterns {
  /// Returns `pattern`, parsing it only once per call site and thread.
  static func once<Output>(_ pattern: @autoclosure () -> Regex<Output>, file: String = #fileID, line: Int = #line) -> Regex<Output> {
    let (known, key) = (Thread.current.threadDictionary, "\(file):\(line)")
    if let parsed = known[key] as? Regex<Output> { return parsed }
    let parsed = pattern()
    known[key] = parsed
    return parsed
  }
}
