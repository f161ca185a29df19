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

  /// The sentences that say where the fast track stops winning. Empty until every condition has been measured.
  package var verdict: [String] {
    guard isComplete else { return [] }
    return axis == .proposer ? verdictByProposer : verdictInOrder
  }

  /// What a reader needs to know besides the waits.
  package var remark: String? {
    switch axis {
    case .load: costText
    case .loss: resendText
    case .proposer: nil
    }
  }

  /// These two timeouts explain most of a chart by loss.
  private var resendText: String {
    let settings = cluster.settings
    let proposal = milliseconds(UInt64(settings.limits.fastRetransmitTicks) * settings.tickMicroseconds)
    let write = milliseconds(UInt64(settings.electionTicks) * settings.tickMicroseconds)
    return "A node resends a fast proposal after \(proposal). A client resends a write after \(write)."
  }

  private var costText: String? {
    guard let first = points.first, first.classic.messagesPerWrite > 0 else { return nil }
    let fast = Int(first.fast.messagesPerWrite.rounded())
    let classic = Int(first.classic.messagesPerWrite.rounded())
    return "At the lowest load, a write takes \(fast) messages instead of \(classic)."
  }

  private var verdictInOrder: [String] {
    let wins = points.prefix { $0.winner == .fast }
    let rest = points.dropFirst(wins.count)
    var sentences: [String] = []
    if let last = wins.last {
      let range = rest.isEmpty ? "in every row, up to" : "up to"
      sentences.append("The fast track wins \(range) \(phrase(for: last.condition)).")
    } else if let first = points.first {
      sentences.append("The fast track does not clearly win even at \(phrase(for: first.condition)).")
    }
    if let loss = rest.first(where: { $0.winner == .classic }) {
      sentences.append(loss == points.first ? "Classic Raft does." : "Classic Raft wins at \(phrase(for: loss.condition)).")
    } else if !rest.isEmpty {
      sentences.append("Classic Raft never clearly wins.")
    }
    if let win = rest.first(where: { $0.winner == .fast }) { sentences.append("The fast track is ahead at \(phrase(for: win.condition)).") }
    return sentences
  }

  private var verdictByProposer: [String] {
    func nodes(wonBy winner: CommitTrack?) -> [NodeID] {
      points.compactMap { point in if case .proposer(let node) = point.condition, point.winner == winner { node } else { nil } }
    }
    let fast = nodes(wonBy: .fast)
    let classic = nodes(wonBy: .classic)
    let tied = nodes(wonBy: nil)
    var sentences = [fast.isEmpty ? "The fast track wins at no node." : "The fast track wins at \(nodeNames(fast))."]
    if !classic.isEmpty { sentences.append("Classic Raft wins at \(nodeNames(classic)).") }
    if !tied.isEmpty { sentences.append("They tie at \(nodeNames(tied)).") }
    return sentences
  }

  private func phrase(for condition: Condition) -> String {
    switch condition {
    case .load(let load):
      "\(Self.decimal(hundredths: load)) \(load == 100 ? "write" : "writes") per round trip (\(perSecond(atLoad: load)) a second)"
    case .loss(let permille): "\(permille / 10)% loss"
    case .proposer(let node): nodeName(node)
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
