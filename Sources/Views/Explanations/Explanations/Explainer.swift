import Raft
import Simulation

/// Supplies the names that explanations use for a cluster's values, logs and rules. The Raft core records only content IDs, so values have
/// to be looked up.
package struct Explainer: Sendable {
  let settings: ClusterSettings
  private let configuredOptions: [NodeID: OptionalSettings]
  private let values: ValueRegistry
  private let commits: CommitHistory
  /// The values proposed in the event being explained. The registry never sees a value whose proposer crashes before writing it.
  private var proposed: [ContentID: EntryValue] = [:]

  package init(_ cluster: Cluster) {
    settings = cluster.settings
    configuredOptions = cluster.configuredOptions
    values = cluster.values
    commits = cluster.commits
  }

  init(_ cluster: Cluster, explaining facts: [Fact]) {
    self.init(cluster)
    var asked: EntryValue?
    for fact in facts {
      if case .requested(_, let value) = fact { asked = value }
      if case .decision(_, .fastProposed(_, let content, 1)) = fact { proposed[content] = asked }
    }
  }

  func uses(_ setting: OptionalSetting, at node: NodeID) -> Bool { (configuredOptions[node] ?? settings.options)[setting] }

  private func value(of content: ContentID) -> EntryValue? { values.value(of: content) ?? proposed[content] }

  /// Returns a short label for the value with this content ID.
  package func tag(_ content: ContentID) -> String { value(of: content)?.tag ?? content.description }

  /// Returns the value with this content ID as a noun phrase, such as `‘x’`.
  func quoted(_ content: ContentID) -> String { value(of: content)?.phrase ?? (content.isNone ? "an entry" : "‘\(content)’") }

  /// Returns an entry's value as a noun phrase. If the entry has no content ID, the value is looked up by log position.
  func quoted(_ content: ContentID, at position: EntryPosition) -> String {
    content.isNone ? (values.value(at: position) ?? commits[position.index]?.value)?.phrase ?? "an entry" : quoted(content)
  }

  /// Looks up the entry's value by content ID, because a vote might omit the payload.
  package func value(of entry: Entry) -> EntryValue { values.value(of: entry.content) ?? EntryValue(entry) }

  func committedValue(at index: LogIndex) -> String { commits[index]?.value.phrase ?? "an entry" }

  func track(ofCommitAt index: LogIndex) -> CommitTrack? { commits[index]?.track }

  func isCommittedDirectly(_ index: LogIndex, before event: Int) -> Bool {
    commits[index]?.directCommits.contains { $0.event < event } == true
  }

  func name(of effect: Effect, at index: LogIndex) -> String {
    switch effect {
    // The entry had no effect on the application, so it is a no-op or a membership change. Don't simply name the value that first committed
    // at this index: with a safety rule disabled, this node may have applied a different entry.
    case .none: commits[index]?.entry.kind.isConfChange == true ? committedValue(at: index) : EntryValue.noop.phrase
    case .foreign: committedValue(at: index)
    case .recorded(let value): EntryValue.text(value).phrase
    case .stored(let pair): EntryValue.put(pair).phrase
    case .duplicate(let request): "nothing (\(request) is a duplicate)"
    }
  }

  func isOff(_ rule: BrokenRule) -> Bool { settings.mutants.broken.contains(rule) }

  /// Returns the rule to cite in an explanation. Without the fast track, this is the equivalent rule of classic Raft, if there is one.
  func cited(_ rule: Rule?) -> Rule? { settings.fastPath ? rule : rule?.ofRaft }

  /// The phrase that explanations use for the log that voters compare in an election, such as `leader-approved log`.
  var log: String { !settings.fastPath ? "log" : isOff(.slotsCountAsLog) ? "log, counting self-approved entries," : "leader-approved log" }

  /// Returns a phrase such as ` on the fast track`, or an empty string if the cluster runs classic Raft only.
  func onTrack(_ track: CommitTrack) -> String { settings.fastPath ? " on the \(track == .fast ? "fast" : "classic") track" : "" }

  /// Describes a mutant, as in `this run has an injected bug: fast votes from earlier terms are counted. That breaks rule R2`.
  func switchedOff(_ mutant: Mutant, rule: Rule? = nil) -> String {
    let rules: [Rule] = rule.map { [$0] } ?? mutant.switchedOff.compactMap(cited)
    let names: [String] = rules.filter { $0.isOfRaft == rules[0].isOfRaft }.map { $0.isOfRaft ? $0.phrase : "rule \($0.name)" }
    let distinct: [String] = names.indices.filter { !names[..<$0].contains(names[$0]) }.map { names[$0] }
    return "this run has an injected bug: \(mutant.title)" + (rules.isEmpty ? "" : ". That breaks \(list(distinct))")
  }

  /// Formats links as a list such as `S1-S2, S3>S4`, where `S1-S2` stands for both directions and `S3>S4` for one.
  package static func words(for links: [Link]) -> String {
    links.compactMap { link -> String? in
      guard links.contains(link.reversed) else { return "\(link)" }
      return link.from < link.to ? "\(nodeName(link.from))-\(nodeName(link.to))" : nil
    }.joined(separator: ", ")
  }

  static func words(for state: ConfState) -> String {
    let groups: [(name: String, nodes: [NodeID])] = [
      ("old voters", state.votersOutgoing), ("learners", state.learners), ("future learners", state.learnersNext),
    ]
    return (state.votersOutgoing.isEmpty ? "voters " : "a joint configuration: new voters ") + nodeNames(state.voters)
      + groups.filter { !$0.nodes.isEmpty }.map { ", and \($0.name) \(nodeNames($0.nodes))" }.joined()
  }
}

extension ClusterSettings {
  /// Whether a leader may append a fast proposal before it has any votes (rules E1, E6).
  package var mayAppendEagerly: Bool { options[.eager] || options[.direct] }
}
