import Raft
import RaftSimulation

extension Explainer {
  /// What is not as it should be, and not broken either.
  func impairment(_ fact: Fact) -> Sentence? {
    switch fact {
    case .lossSet(let links, let percent):
      return Sentence(
        nil,
        "\(Self.words(for: links)): \(percent == 0 ? "no message is lost any more" : "\(percent) of 100 messages are lost from now on")",
        percent == 0 ? .heal : .fault)
    case .latencySet(let links, microseconds: 0):
      return Sentence(nil, "\(Self.words(for: links)): a message takes no longer than it did at first", .heal)
    case .latencySet(let links, let microseconds):
      return Sentence(nil, "\(Self.words(for: links)): a message takes at least \(milliseconds(microseconds)) from now on")
    case .linksRestored: return Sentence(nil, "no link loses messages any more, and all are as fast as at first", .heal)
    case .clockSet(let node, let percent):
      return percent == 100
        ? Sentence(node, "has a clock that is right again", .heal)
        : Sentence(node, "has a clock that runs at \(percent) % of the time from now on", .fault, .electionTimeout)
    case .clockRan(let node, let ticks):
      return Sentence(node, ticks == 0 ? "has a slow clock, which does not tick this time" : "has a fast clock, which ticks \(ticks) times")
    case .configured(let node, let setting, let isUp):
      return Sentence(node, "will run with \(setting.text)\(isUp ? " once it has been restarted" : " when it is started")")
    default: return nil
    }
  }
}
