extension HardState: CustomStringConvertible {
  /// The state in etcd/raft's format, such as `Term:1 Vote:1 Commit:4`. The vote and incarnation are omitted if unset.
  public var description: String {
    var text = "Term:\(term)"
    if let vote { text += " Vote:\(vote)" }
    text += " Commit:\(commit)"
    if incarnation != 0 { text += " Incarnation:\(incarnation)" }
    return text
  }
}

extension SoftState: CustomStringConvertible {
  /// The state in etcd/raft's format, such as `Lead:1 State:StateFollower`.
  public var description: String { "Lead:\(leader ?? noNode) State:\(role)" }
}

extension ConfState: CustomStringConvertible {
  /// The configuration in etcd/raft's format, such as `Voters:[1 2] VotersOutgoing:[] Learners:[3] LearnersNext:[] AutoLeave:false`.
  public var description: String {
    "Voters:\(list(voters)) VotersOutgoing:\(list(votersOutgoing)) Learners:\(list(learners)) "
      + "LearnersNext:\(list(learnersNext)) AutoLeave:\(autoLeave)"
  }

  /// The configuration in single-line protobuf text format, omitting empty lists.
  var protobufText: String {
    func fields(_ name: String, _ ids: [NodeID]) -> [String] { ids.map { "\(name):\($0)" } }
    let lists =
      fields("voters", voters) + fields("learners", learners) + fields("voters_outgoing", votersOutgoing)
      + fields("learners_next", learnersNext)
    return (lists + ["auto_leave:\(autoLeave)"]).joined(separator: " ")
  }

  private func list(_ ids: [NodeID]) -> String { "[" + ids.map(String.init).joined(separator: " ") + "]" }
}

extension Snapshot: CustomStringConvertible {
  /// The index, term and configuration, in etcd/raft's format.
  public var description: String { "Index:\(index) Term:\(term) ConfState:\(confState)" }
}

extension ReadState: CustomStringConvertible {
  /// The index and request context in etcd/raft's format, such as `{5 [99 116 120]}`.
  public var description: String { "{\(index) [" + requestContext.map(String.init).joined(separator: " ") + "]}" }
}
