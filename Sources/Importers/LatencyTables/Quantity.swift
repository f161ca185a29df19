import Tables
import TextFormats

/// What a heading, a title or a label says about the numbers that belong to it. A nil property means that it does not say.
struct Quantity: Hashable, Sendable {
  enum Subject: Sendable {
    case latency
    /// Both a latency and something else, as in "Latency and bandwidth".
    case mixed
    case other
  }

  /// From the least to the most typical. An extreme is a minimum, a maximum or a high percentile.
  enum Statistic: Int, Sendable {
    case extreme = -1
    case mean = 1
    case median = 2
  }

  enum Path: Sendable {
    case oneWay, roundTrip, unclear
  }

  private static let latencyWords: Set<String> = [
    "rtt", "rtts", "srtt", "latency", "latencies", "ping", "pings", "delay", "delays", "owd", "roundtrip", "trip", "trips", "oneway", "way",
    "latenz", "latence", "latencia", "latência", "延迟", "时延", "遅延", "задержка",
  ]
  private static let otherWords: Set<String> = [
    "jitter", "loss", "lost", "throughput", "bandwidth", "bw", "goodput", "bitrate", "speed", "capacity", "bps", "kbps", "mbps", "gbps",
    "mbit", "mbits", "gbit", "gbits", "mb", "gb", "mib", "gib", "distance", "distances", "km", "miles", "cost", "costs", "price", "prices",
    "usd", "hops", "std", "stdev", "stddev", "sd", "mdev", "stderr", "deviation", "variance", "variation", "iqr", "uptime",
    "success", "availability", "iperf", "retransmits",
  ]
  private static let otherStems: [String] = ["jitter", "bandwidth", "throughput", "packetloss", "stddev"]
  /// These rule out a column, but are harmless in a title such as "Mean of 100 packets".
  private static let otherColumnWords: Set<String> = [
    "count", "n", "num", "number", "samples", "sample", "id", "index", "seq", "run", "port", "ttl", "size", "bytes", "packets", "sent",
    "received", "timestamp", "ts", "epoch", "date", "year", "month", "day", "hour", "rate", "ratio", "pct", "percent",
    "latitude", "longitude", "lon", "lng", "dev", "var", "error", "errors", "version", "dist", "rank",
  ]
  /// These rule out a column even if it is a time, as `ping_interval_ms` is.
  private static let otherTimeWords: Set<String> = ["timeout", "interval", "sum", "diff", "difference", "change", "delta"]
  /// "Target latency" may be a goal or the way to a target, so it must not win over another column of times.
  private static let goalWords: Set<String> = [
    "target", "goal", "sla", "slo", "budget", "limit", "threshold", "expected", "allowed", "theoretical",
  ]
  private static let meanWords: Set<String> = ["avg", "average", "mean", "ave"]
  private static let extremeWords: Set<String> = ["min", "minimum", "max", "maximum", "best", "worst", "wrst", "peak", "tail"]
  private static let fillerWords: Set<String> = [
    "median", "p", "th", "percentile", "round", "one", "time", "times", "duration", "elapsed", "value", "values", "in", "unit", "units",
    "lat",
    "packet",
  ]
  /// With these, a sentence that mentions one-way delays may be about a table of round trips.
  private static let conversionWords: Set<String> = ["not", "divide", "halve", "half", "twice", "double", "doubled", "multiply", "for"]

  var subject: Subject?
  var statistic: Statistic?
  var path: Path?
  var unit: TimeUnit?
  /// Whether the text has no words besides those about a measurement.
  var isPlain: Bool = false
  /// Those other words, such as "ideal" in "Ideal RTT".
  var qualifiers: [String] = []

  init() {}

  init(_ text: String, isColumn: Bool = false) {
    let words = TimeUnit.words(of: text)
    subject = Self.subject(of: words)
    statistic = Self.statistic(of: words)
    path = Self.path(of: Array(words.prefix { !$0.gap.contains(text: "(") })) ?? Self.path(of: words)
    unit = TimeUnit(words: words)
    qualifiers = words.filter(Self.isQualifier).map { $0.text }
    isPlain = qualifiers.isEmpty
    let isTimedLatency = subject == .latency && unit != nil
    // As in "Ping #" and `ping_no`, but not `rtt_no_vpn`.
    let isCounter = text.hasSuffix("#") || words.last?.text == "no"
    let namesOtherColumn = text.contains(text: "%") || isCounter || words.contains { Self.otherColumnWords.contains($0.text) }
    if isColumn && namesOtherColumn && !isTimedLatency && statistic != .median { subject = .other }
    if isColumn && words.contains(where: { Self.otherTimeWords.contains($0.text) }) { subject = .other }
    if isColumn && subject == .latency && words.contains(where: { Self.goalWords.contains($0.text) }) { subject = nil }
  }

  static func isMeasureWord(_ word: HeadingWord) -> Bool {
    word.isNumber || [latencyWords, meanWords, extremeWords, fillerWords].contains { $0.contains(word.text) }
  }

  private static func isQualifier(_ word: HeadingWord) -> Bool {
    !isMeasureWord(word) && !otherWords.contains(word.text) && TimeUnit(word: word.text) == nil
  }

  /// Fills in what this quantity does not say from a text that is farther from the numbers.
  func or(_ outer: Quantity) -> Quantity {
    var merged = self
    merged.subject = subject ?? outer.subject
    merged.statistic = statistic ?? outer.statistic
    merged.path = path ?? outer.path
    merged.unit = unit ?? outer.unit
    return merged
  }

  var isDescriptive: Bool { subject != nil || statistic != nil }

  /// Orders the columns of one table, by comparing the elements in turn. The highest is the likeliest to hold typical round trips.
  var rank: [Int] {
    let isLatency = subject == .latency || (subject == nil && statistic != nil && isPlain)
    let tests = [subject != .other, isLatency, isLatency || unit != nil, statistic != .extreme, path != .oneWay, isLatency && isPlain]
    return tests.map { $0 ? 1 : 0 } + [isLatency ? statistic?.rawValue ?? 0 : 0, path == .roundTrip ? 1 : 0]
  }

  /// Whether this column may hold the round trips as well as the one that ranks highest. An unknown word in that one's heading may mean
  /// that it is no measurement, so it does not win over another column of times. A goal wins over no column.
  func rivals(_ best: Quantity) -> Bool {
    if subject == .other { return false }
    if rank == best.rank { return true }
    if statistic == .extreme || best.qualifiers.allSatisfy(qualifiers.contains) { return false }
    let isTime = subject == .latency || unit != nil
    return isTime || best.qualifiers.contains(where: Self.goalWords.contains)
  }

  private static func subject(of words: [HeadingWord]) -> Subject? {
    // A heading such as `avgjitter` has no mark between its words.
    let latency = words.firstIndex { latencyWords.contains($0.text) || $0.text.contains(text: "latency") }
    let other = words.firstIndex { word in otherWords.contains(word.text) || otherStems.contains { word.text.contains(text: $0) } }
    guard let other else { return latency == nil ? nil : .latency }
    guard let latency, latency != other else { return .other }
    let between = words[min(latency, other) + 1...max(latency, other)]
    let isListed = between.contains {
      ["and", "vs", "with"].contains($0.text) || $0.gap.unicodeScalars.contains { "&±+,/".unicodeScalars.contains($0) }
    }
    // As in "Deviation of the latency" and "RTT standard deviation".
    let isOneThing = other < latency || between.dropLast().allSatisfy { isMeasureWord($0) || $0.text == "standard" }
    return isOneThing && !isListed ? .other : .mixed
  }

  private static func statistic(of words: [HeadingWord]) -> Statistic? {
    for (position, word) in words.enumerated() {
      if word.text == "median" { return .median }
      if meanWords.contains(word.text) { return .mean }
      if extremeWords.contains(word.text) { return .extreme }
      let isPercentile = words[..<position].last?.text == "p" || words[position...].prefix(3).contains { $0.text == "percentile" }
      if word.isNumber && isPercentile { return word.text == "50" ? .median : .extreme }
    }
    return nil
  }

  private static func path(of words: [HeadingWord]) -> Path? {
    let phrase = " " + words.map { ($0.gap.contains(text: "/") ? "/ " : "") + $0.text }.joined(separator: " ") + " "
    func has(_ choices: String...) -> Bool { choices.contains { phrase.contains(text: " \($0) ") } }
    if has("rtt / 2", "half rtt", "half round trip") { return .oneWay }
    let isRoundTrip = has("rtt", "rtts", "roundtrip", "round trip", "round trips", "two way")
    guard has("one way", "oneway", "1 way", "owd", "unidirectional", "one direction", "each way", "single way", "einweg") else {
      // This may also mean that each site has pinged the other.
      if !isRoundTrip && has("each direction", "per direction") { return .unclear }
      return isRoundTrip ? .roundTrip : nil
    }
    if isRoundTrip && has("not one way") { return .roundTrip }
    let isConverted = words.contains { conversionWords.contains($0.text) && ($0.text != "for" || $0.text == words[0].text) }
    return isRoundTrip || isConverted ? .unclear : .oneWay
  }
}
