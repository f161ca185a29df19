import Raft

/// The arguments of a quorum directive: the voters, and what each of them acknowledged or voted.
struct QuorumArguments {
  /// Whether a second half is given, be it an empty one (`cfgj=zero`).
  private(set) var isJoint = false
  private(set) var incoming = MajorityConfig()
  private(set) var outgoing = MajorityConfig()
  /// A text for as many inputs as there are not voters.
  private(set) var mismatch: String?
  /// What each voter acknowledged, or, of votes, 1 for no and 2 for yes. It is looked up in only.
  private var inputs: [NodeID: LogIndex] = [:]

  init(_ directive: Directive) throws(TranscriptError) {
    var words = Words()
    for argument in directive.arguments { try words.take(argument, directive) }
    isJoint = words.isJoint
    incoming = MajorityConfig(words.incoming)
    outgoing = MajorityConfig(words.outgoing)
    // Inputs stand for the voters in the order in which `cfg` and `cfgj` first name them.
    var named: Set<NodeID> = []
    let order = (words.incoming + words.outgoing).filter { named.insert($0).inserted }
    let given = directive.command == "vote" ? words.votes : words.indexes
    if given.count == order.count {
      for (voter, input) in zip(order, given) where input != 0 { inputs[voter] = input }
    } else {
      let voters = joint.voters.map { "\($0):{}" }.joined(separator: " ")
      mismatch = "error: mismatched input (explicit or _) for voters map[\(voters)]: [\(given.map(String.init).joined(separator: " "))]"
    }
  }

  var joint: JointConfig { JointConfig(incoming: incoming, outgoing: outgoing) }

  /// The same halves the other way round.
  var mirrored: JointConfig { JointConfig(incoming: outgoing, outgoing: incoming) }

  /// What the voter acknowledged.
  func index(of id: NodeID) -> LogIndex? { inputs[id] }

  /// How the voter voted.
  func vote(of id: NodeID) -> Bool? { inputs[id].map { $0 != 1 } }
}

extension QuorumArguments {
  /// What a directive says, value after value.
  private struct Words {
    var isJoint = false
    var incoming: [NodeID] = []
    var outgoing: [NodeID] = []
    /// 0 for `_`.
    var indexes: [LogIndex] = []
    /// 0 for `_`, 1 for no and 2 for yes.
    var votes: [LogIndex] = []

    /// Takes an argument. A word without a value says nothing, as in etcd/raft's tests.
    mutating func take(_ argument: DirectiveArgument, _ directive: Directive) throws(TranscriptError) {
      let values = argument.values ?? []
      if values.count > 1 && argument.key == "cfgj" && values.contains("zero") { throw directive.error("expected cfgj=zero alone") }
      for value in values { try take(value, of: argument.key, directive) }
    }

    private mutating func take(_ value: String, of key: String, _ directive: Directive) throws(TranscriptError) {
      switch key {
      case "cfg": incoming.append(try directive.node(value, of: key))
      case "cfgj":
        isJoint = true
        if value != "zero" { outgoing.append(try directive.node(value, of: key)) }
      case "idx":
        let index: LogIndex = value == "_" ? 0 : try directive.number(value, of: "idx")
        if index == 0 && value != "_" { throw directive.error("expected an index above 0, or _ for none") }
        indexes.append(index)
      case "votes":
        guard let vote = ["_", "n", "y"].firstIndex(of: value) else {
          throw directive.error("expected y, n or _ as a vote, not \(value)")
        }
        votes.append(LogIndex(vote))
      default: throw directive.error("expected cfg, cfgj, idx or votes, not \(key)")
      }
    }
  }
}
