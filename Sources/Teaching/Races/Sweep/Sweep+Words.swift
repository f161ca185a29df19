import Raft
import Simulation

extension Sweep {
  /// What the rows of a chart stand for.
  package var axisTitle: String {
    switch axis {
    case .load: "writes per round trip"
    case .loss: "messages lost"
    case .proposer: "proposer"
    }
  }

  /// What the bars stand for.
  package var measureText: String { "Mean wait of " + (axis == .proposer ? "a client" : "a follower's client") }

  /// Says what the figures in brackets are.
  package var spreadText: String {
    let counts = points.map { $0.seedCount }
    guard let fewest = counts.min(), let most = counts.max() else { return "" }
    return "(best and worst of \(fewest)\(most > fewest ? " to \(most)" : "") seeds)"
  }

  /// A condition's name in a chart, and a remark on it.
  package func label(of condition: Condition) -> (name: String, remark: String) {
    switch condition {
    case .load(let load): return (Self.decimal(hundredths: load), perSecond(atLoad: load) + "/s")
    case .loss(let permille): return ("\(permille / 10)%", "")
    case .proposer(let node):
      let sites = cluster.settings.siteNames
      let site = sites.indices.contains(Int(node) - 1) ? [sites[Int(node) - 1]] : []
      return (nodeName(node), ((node == cluster.leader ? ["leader"] : []) + site).joined(separator: ", "))
    }
  }

  /// The sentences that say where each mechanism pays. Empty until every condition has been measured.
  package var verdict: [String] {
    guard isComplete else { return [] }
    let direct =
      saving(of: .directOnly, on: .classic).map { "Direct commits alone save \($0)" } ?? "Direct commits alone bring no clear gain"
    let added =
      saving(of: .recommended, on: .directOnly).map { "The fast track saves another \($0)" } ?? "The fast track adds no clear gain"
    let others = cluster.modes.filter { $0 == .paper || $0 == .custom }.map(standing)
    return [direct + cost(of: .directOnly, on: .classic), added + cost(of: .recommended, on: .directOnly)] + others
  }

  /// What a reader needs to know besides the waits.
  package var remark: String? {
    switch axis {
    case .load: costText
    case .loss: resendText
    case .proposer: nil
    }
  }

  /// This timeout explains most of a chart by loss.
  private var resendText: String {
    let settings = cluster.settings
    let timeout = milliseconds(UInt64(settings.limits.fastRetransmitTicks) * settings.tickMicroseconds)
    return "In every mode, a write is sent again after \(timeout): by its node or, in classic Raft, by its client."
  }

  private var costText: String? {
    guard let first = points.first, first[.classic].messagesPerWrite > 0 else { return nil }
    let with = Int(first[.recommended].messagesPerWrite.rounded())
    let without = Int(first[.directOnly].messagesPerWrite.rounded())
    return "At low load, a write takes \(with) messages with the fast track, and \(without) without."
  }

  /// Such as `5 to 20% up to 1% loss`, in percent of classic Raft's wait. Nil if the mode wins nowhere.
  private func saving(of mode: ComparedMode, on other: ComparedMode) -> String? {
    // A row with unanswered writes has no percentage.
    let complete = points.filter { $0.contest(mode).extraPercent != nil && $0.contest(other).extraPercent != nil }
    let won = complete.filter { $0.contest(mode, against: other).result == .won }
    let percents = won.map { ($0.contest(other).extraPercent ?? 0) - ($0.contest(mode).extraPercent ?? 0) }
    guard let place = rows(won), let least = percents.min(), let most = percents.max() else { return nil }
    return (least == most ? "" : "\(least) to ") + "\(most)% \(place)"
  }

  /// The end of a sentence about a saving.
  private func cost(of mode: ComparedMode, on other: ComparedMode) -> String {
    rows(points.filter { $0.contest(mode, against: other).result == .lost }).map { ". The wait is longer \($0)." } ?? "."
  }

  private func standing(of mode: ComparedMode) -> String {
    let won = rows(points.filter { $0.contest(mode).result == .won })
    let lost = rows(points.filter { $0.contest(mode).result == .lost })
    guard let won else {
      let sentence = lost.map { "\(mode.says("lose")) to classic Raft \($0)." } ?? "\(mode.says("never clearly beat")) classic Raft."
      return sentence.asOpening
    }
    return "\(mode.says("beat").asOpening) classic Raft \(won)" + (lost.map { ", and \(mode.inflecting("lose")) \($0)." } ?? ".")
  }

  /// Such as `up to 5% loss`. Nil if there are none.
  private func rows(_ chosen: [Point]) -> String? {
    guard let first = chosen.first, let last = chosen.last else { return nil }
    if chosen.count == points.count { return "in every row" }
    let names = chosen.map { label(of: $0.condition).name }
    let lastName = names[names.count - 1]
    if axis != .proposer && chosen.count > 1 {
      if last == points[chosen.count - 1] { return "up to " + phrase(lastName) }
      if first == points[points.count - chosen.count] { return "from " + phrase(names[0]) }
    }
    return "at " + phrase(names.count == 1 ? lastName : names.dropLast().joined(separator: ", ") + " and " + lastName)
  }

  private func phrase(_ amount: String) -> String {
    switch axis {
    case .load: "\(amount) \(amount == "1" ? "write" : "writes") per round trip"
    case .loss: amount + " loss"
    case .proposer: amount
    }
  }

  private func perSecond(atLoad load: UInt64) -> String {
    let hundredths = 100_000_000 / max(spacing(atLoad: load), 1)
    if hundredths >= 1000 { return "\((hundredths + 50) / 100)" }
    return Self.decimal(hundredths: hundredths >= 10 ? (hundredths + 5) / 10 * 10 : hundredths)
  }

  /// `2`, `0.5` or `0.02`.
  private static func decimal(hundredths: UInt64) -> String {
    if hundredths % 100 == 0 { return "\(hundredths / 100)" }
    return "\(hundredths / 100).\(hundredths / 10 % 10)" + (hundredths % 10 == 0 ? "" : "\(hundredths % 10)")
  }
}
