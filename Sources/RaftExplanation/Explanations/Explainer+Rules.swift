import Raft
import RaftSimulation

/// A classic cluster is explained without the rules and terms of the fast track.
extension Explainer {
  /// The rule to cite. In a classic cluster that is the equivalent Raft rule, if there is one.
  func cited(_ rule: Rule?) -> Rule? { settings.fastPath ? rule : rule?.ofRaft }

  /// The name of the log that voters compare.
  var log: String { !settings.fastPath ? "log" : holds([.slotsCountAsLog]) ? "leader-approved log" : "log, including its slots," }

  /// Names the track, unless the cluster has only one.
  func onTrack(_ track: CommitTrack) -> String {
    settings.fastPath ? " on the \(track == .fast ? "fast" : "classic") track" : ""
  }

  /// The rule to cite for a violation: preferably a disabled one, or else the first that the property depends on.
  func rule(of violation: Violation) -> Rule? {
    let rules = Self.rules(named: violation.rule).compactMap(cited)
    let off = settings.mutants.flatMap(\.switchedOff).compactMap(cited)
    return off.first(where: rules.contains) ?? off.first ?? rules.first
  }

  private static func rules(named names: String) -> [Rule] { names.split(separator: ", ").compactMap { Rule(name: String($0)) } }

  func sentence(for violation: Violation) -> Sentence {
    let rule = rule(of: violation)
    let off = switchedOffWords(rule).map { " (\($0))" } ?? ""
    let what = violation.diskFault == nil ? "SAFETY BROKEN" : "BROKEN BY A DISK, not by Raft"
    return Sentence(nil, "\(what): \(violation.description)\(off)", .violation, rule)
  }
}
