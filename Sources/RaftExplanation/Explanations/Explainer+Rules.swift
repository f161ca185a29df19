import Raft
import RaftSimulation

/// Without the fast track nothing is said of it: neither its rules nor its words.
extension Explainer {
  /// The rule to cite: without the fast track the one of Raft itself, or none.
  func cited(_ rule: Rule?) -> Rule? { settings.fastPath ? rule : rule?.ofRaft }

  /// A log, where slots are told apart from it and where there are none.
  var log: String { !settings.fastPath ? "log" : holds([.slotsCountAsLog]) ? "leader-approved log" : "log with its slots" }

  /// What an entry is that stands in the log.
  var approved: String { settings.fastPath ? " leader-approved" : "" }

  /// Which way something was committed, where there are two.
  func onTrack(_ track: CommitTrack) -> String {
    settings.fastPath ? " on the \(track == .fast ? "fast" : "classic") track" : ""
  }

  /// `classic quorum is ⌊5/2⌋+1 = 3`, or, where there is no other, `quorum is ⌊5/2⌋+1 = 3`.
  func quorumWords(_ quorum: Int, voters: Int) -> String {
    let words = classicQuorumWords(quorum, voters: voters)
    return settings.fastPath ? words : String(words.dropFirst("classic ".count))
  }

  /// The rule behind a safety property that was broken: one that is switched off, if it can be, else the first that the property rests on.
  func rule(of violation: Violation) -> Rule? {
    let rules = Self.rules(named: violation.rule).compactMap(cited)
    let off = settings.mutants.flatMap(\.switchedOff).compactMap(cited)
    return off.first(where: rules.contains) ?? off.first ?? rules.first
  }

  private static func rules(named names: String) -> [Rule] { names.split(separator: ", ").compactMap { Rule(name: String($0)) } }

  /// What a broken safety property says, with the rule that is switched off.
  func sentence(for violation: Violation) -> Sentence {
    let rule = rule(of: violation)
    let off = switchedOffWords(rule).map { " (\($0))" } ?? ""
    let what = violation.diskFault == nil ? "SAFETY BROKEN" : "BROKEN BY A DISK, not by Raft"
    return Sentence(nil, "\(what): \(violation.description)\(off)", .violation, rule)
  }
}
