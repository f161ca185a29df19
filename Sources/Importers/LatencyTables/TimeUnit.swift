import Tables
import TextFormats

/// The unit of a table's numbers. The raw value is its length in microseconds.
enum TimeUnit: Double, Sendable {
  case nanoseconds = 0.001
  case microseconds = 1
  case milliseconds = 1000
  case seconds = 1_000_000

  private static let spellings: [(TimeUnit, Set<String>)] = [
    (.nanoseconds, ["ns", "nsec", "nsecs", "nano", "nanos", "nanosecond", "nanoseconds"]),
    (
      .microseconds,
      [
        "us", "µs", "μs", "usec", "usecs", "µsec", "μsec", "micro", "micros", "microsec", "microsecs", "microsecond", "microseconds",
        "mikrosekunden", "microsecondes", "microsegundos", "微秒",
      ]
    ),
    (.milliseconds, ["ms", "msec", "msecs", "milli", "millis", "millisec", "millisecond", "milliseconds", "毫秒", "мс"]),
    (.seconds, ["s", "sec", "secs", "seconds", "秒"]),
  ]
  /// These also occur in "us-east-1", "region(s)", "t3.micro" and "bytes per sec".
  private static let doubtfulWords: Set<String> = ["ns", "nano", "us", "micro", "s", "sec", "secs", "seconds"]
  private static let prepositions: Set<String> = ["between", "from", "for", "of", "across", "over"]
  /// After any other word, "(s)" without a space marks a plural.
  private static let wordsBeforeSeconds: Set<String> = [
    "rtt", "latency", "delay", "time", "duration", "avg", "mean", "median", "min", "max",
  ]

  /// A heading may join these to a unit without a mark, as in `rttus`.
  private static let joinedMeasures: [String] = ["rtt", "latency", "delay", "ping"]

  /// Splits a heading so that a unit is one word, however it is written: `mSec`, `micro-seconds` or `RTTus`.
  static func words(of heading: String) -> [HeadingWord] {
    var words: [HeadingWord] = []
    for word in HeadingWord.words(of: heading) {
      if let previous = words.last, let whole = respelled(previous, followedBy: word) {
        words.removeLast()
        words += HeadingWord.words(of: previous.gap + whole)
      } else if let separated = separatingUnit(from: word.text) {
        words += HeadingWord.words(of: word.gap + separated)
      } else {
        words.append(word)
      }
    }
    return words
  }

  private static func respelled(_ first: HeadingWord, followedBy second: HeadingWord) -> String? {
    let whole = first.text + second.text
    let isOneWord = second.gap.isEmpty || (["-", " ", "_"].contains(second.gap) && second.text.hasPrefix("sec"))
    guard isOneWord else { return nil }
    if TimeUnit(lowercased: whole) != nil { return whole }
    return joinedMeasures.contains(first.text) ? nil : separatingUnit(from: whole)
  }

  private static func separatingUnit(from word: String) -> String? {
    guard let measure = joinedMeasures.first(where: word.hasPrefix) else { return nil }
    let unit = String(word.unicodeScalars.dropFirst(measure.utf8.count))
    // In `rtts` and `pings`, the s marks a plural.
    return unit != "s" && TimeUnit(lowercased: unit) != nil ? "\(measure)_\(unit)" : nil
  }

  private init?(lowercased word: String) {
    guard let found = Self.spellings.first(where: { $0.1.contains(word) }) else { return nil }
    self = found.0
  }

  /// Symbols are case-sensitive, because `US` is a place.
  init?(word: String) {
    guard !["US", "Us", "NS", "S"].contains(word) else { return nil }
    self.init(lowercased: word.lowercased())
  }

  /// Finds the unit in a heading such as `RTT (µs)`, `rttUs` or `Round trips in seconds`.
  init?(words: [HeadingWord]) {
    for position in words.indices {
      guard let unit = TimeUnit(lowercased: words[position].text), Self.isUnit(at: position, in: words) else { continue }
      self = unit
      return
    }
    return nil
  }

  private static func isUnit(at position: Int, in words: [HeadingWord]) -> Bool {
    let word = words[position]
    let previous = words[..<position].last
    let next = words[(position + 1)...].first
    let isBracketed = word.gap.hasSuffix("(") || word.gap.hasSuffix("[")
    let followsPercentile = position > 1 && words[position - 2].text == "p"
    let isAmount = previous?.isNumber == true && !followsPercentile && word.gap.utf8.allSatisfy { $0 == UInt8(ascii: " ") }
    if isAmount { return false }
    let followsMeasure = previous.map { Quantity.isMeasureWord($0) } ?? false
    if ["US", "NS", "MS", "S"].contains(word.spelling) {
      let isAllCapitals = words.allSatisfy { $0.spelling == $0.spelling.uppercased() }
      guard followsMeasure, isAllCapitals || word.gap == "_" || word.gap.isEmpty else { return false }
    }
    guard doubtfulWords.contains(word.text) else { return true }
    if word.text == "s" && word.gap == "(", let previous { return wordsBeforeSeconds.contains(previous.text) || followsPercentile }
    if previous?.text == "per" || ["/", "'", "’", "."].contains(word.gap) { return word.gap == "/" && followsMeasure }
    if previous?.text == "in" && word.text.hasPrefix("sec") { return true }
    let endsPhrase =
      next.map { Quantity.isMeasureWord($0) || prepositions.contains($0.text) || $0.gap.utf8.contains { ")],;".utf8.contains($0) } } ?? true
    let isJoined = word.gap.isEmpty || word.gap == "_"
    return endsPhrase && (followsMeasure || isBracketed || isJoined || word.gap == ", ")
  }

  var name: String {
    switch self {
    case .nanoseconds: "nanoseconds"
    case .microseconds: "microseconds"
    case .milliseconds: "milliseconds"
    case .seconds: "seconds"
    }
  }
}
