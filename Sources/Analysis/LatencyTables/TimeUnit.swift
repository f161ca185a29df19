/// The unit of a table's numbers. The raw value is its length in microseconds.
enum TimeUnit: Double, Sendable {
  case microseconds = 1
  case milliseconds = 1000
  case seconds = 1_000_000

  /// Symbols are case-sensitive, because `US` is a place.
  init?(word: String) {
    switch word.utf8.count > 2 ? word.lowercased() : word {
    case "us", "µs", "μs", "usec", "microseconds": self = .microseconds
    case "ms", "MS", "Ms", "msec", "millis", "milliseconds": self = .milliseconds
    case "s", "sec", "seconds": self = .seconds
    default: return nil
    }
  }

  /// Finds the unit in a heading such as `RTT (µs)`, `rtt_us` or `Round trips in seconds`.
  init?(heading: String) {
    let words = heading.unicodeScalars.split { !$0.properties.isAlphabetic }.map { String($0) }
    if words.contains(where: { TimeUnit(word: $0) == .milliseconds }) {
      self = .milliseconds
      return
    }
    for word in words {
      guard let unit = TimeUnit(word: word) else { continue }
      // These words also occur in "us-east-1" and "measured every 10 seconds".
      let needsContext = unit == .seconds || word == "us"
      let endings = ["(\(word))", "[\(word)]", "_\(word)", " in \(word)", ", \(word)"]
      if needsContext && heading != word && !endings.contains(where: heading.hasSuffix) { continue }
      self = unit
      return
    }
    return nil
  }
}
