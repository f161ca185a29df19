import Raft
import Simulation

/// Parses the membership changes of the `joint` command: `add|remove|learner NODE … [auto|implicit|explicit]`. A node without a keyword
/// gets the same kind of change as the preceding node.
package struct JointChangeParameter: InputParameter {
  package var usage: String { "add|remove|learner NODE … [auto|implicit|explicit]" }
  package var words: [WordKind] {
    let kinds = [
      WordKind.Example("add", "add a voter"), WordKind.Example("remove", "remove a member"), WordKind.Example("learner", "add a learner"),
    ]
    return [.examples(kinds), .node]
  }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> JointChange {
    reader.split()
    var changes: [MemberChange] = []
    while changes.count < ClusterSettings.nodeCountMax, let keyword = reader.keyword {
      let kind = MemberChange.Kind.allCases.first { reader.take($0.rawValue) }
      guard let kind = kind ?? changes.last.flatMap({ keyword.last?.isNumber == true ? $0.kind : nil }) else { break }
      changes.append(MemberChange(kind: kind, node: try reader.nodeID()))
    }
    if changes.isEmpty { throw reader.unexpected("add, remove or learner and a node") }
    let transition = ConfChangeTransition.allCases.first { reader.take($0.word) }
    return JointChange(changes, transition: transition ?? .auto)
  }

  package func text(_ written: JointChange) -> String {
    let changes = written.changes.map { "\($0.kind.rawValue) \($0.node)" }.joined(separator: " ")
    return written.transition == .auto ? changes : "\(changes) \(written.transition.word)"
  }

  package func resolve(_ written: JointChange, in run: Run) throws(CommandFailure) -> [JointChange] {
    try run.requireMembers(written.changes)
    return [written]
  }

  package func encode(_ held: JointChange, to record: inout InputRecord) {
    record.writer.write(byte: held.transition.rawValue)
    record.writer.write(number: UInt64(held.changes.count))
    for change in held.changes {
      record.writer.write(byte: change.kind.journalCode)
      record.writer.write(number: change.node.value)
    }
  }

  package func decode(_ record: inout InputReader) -> JointChange? {
    guard let transition = record.reader.readByte().flatMap(ConfChangeTransition.init), let count = record.reader.readNumber(),
      (1...UInt64(ClusterSettings.nodeCountMax)).contains(count)
    else { return nil }
    var changes: [MemberChange] = []
    for _ in 0..<count {
      let code = record.reader.readByte()
      guard let kind = MemberChange.Kind.allCases.first(where: { $0.journalCode == code }), let node = record.readNode() else { return nil }
      changes.append(MemberChange(kind: kind, node: node))
    }
    return JointChange(changes, transition: transition)
  }
}

extension Parameter where Self == JointChangeParameter {
  static var changes: JointChangeParameter { JointChangeParameter() }
}

extension MemberChange.Kind {
  /// The opcode for this kind of change in an encoded journal. It also identifies the kind inside a joint change.
  var journalCode: UInt8 {
    switch self {
    case .add: 25
    case .remove: 26
    case .learner: 27
    }
  }

  /// The opcode used instead of `journalCode` when the change is proposed at a specific node rather than at the current leader.
  var journalCodeWithRecipient: UInt8 {
    switch self {
    case .add: 42
    case .remove: 43
    case .learner: 44
    }
  }
}

/// Parses the ID of the node that a membership change affects. The node need not exist yet.
package struct MemberParameter: InputParameter {
  fileprivate let kind: MemberChange.Kind

  package var usage: String { "NODE" }
  package var words: [WordKind] { [kind == .add ? .nonvoter : .node] }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> NodeID { try reader.nodeID() }
  package func text(_ written: NodeID) -> String { "\(written)" }

  package func resolve(_ written: NodeID, in run: Run) throws(CommandFailure) -> [NodeID] {
    try run.requireMembers([MemberChange(kind: kind, node: written)])
    return [written]
  }

  package func encode(_ held: NodeID, to record: inout InputRecord) { record.writer.write(number: held.value) }
  package func decode(_ record: inout InputReader) -> NodeID? { record.readNode() }
}

extension Parameter where Self == MemberParameter {
  static func member(_ kind: MemberChange.Kind) -> MemberParameter { MemberParameter(kind: kind) }
}
