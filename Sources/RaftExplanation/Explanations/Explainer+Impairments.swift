import Raft
import RaftSimulation

extension Explainer {
  /// Lines for degraded links, skewed clocks and per-node settings.
  func impairment(_ fact: Fact) -> Sentence? {
    switch fact {
    case .lossSet(let links, let percent):
      return Sentence(
        nil,
        "\(percent == 0 ? "messages are no longer lost" : "\(percent)% of messages are now lost") on \(Self.words(for: links))",
        percent == 0 ? .heal : .fault)
    case .latencySet(let links, microseconds: 0):
      return Sentence(nil, "latency is back to normal on \(Self.words(for: links))", .heal)
    case .latencySet(let links, let microseconds):
      return Sentence(nil, "messages now take at least \(milliseconds(microseconds)) on \(Self.words(for: links))")
    case .linksRestored: return Sentence(nil, "message loss and latency are back to normal on all links", .heal)
    case .clockSet(let node, let percent):
      return percent == 100
        ? Sentence(node, "runs its clock at normal speed again", .heal)
        : Sentence(node, "now runs its clock at \(percent)% of normal speed", .fault, .electionTimeout)
    case .clockRan(let node, let ticks):
      return Sentence(node, ticks == 0 ? "skips this tick, because its clock is slow" : "ticks \(ticks) times, because its clock is fast")
    case .configured(let node, let setting, let isUp):
      return Sentence(node, "will run with \(setting.text) \(isUp ? "after a restart" : "when it starts")")
    default: return nil
    }
  }
}
