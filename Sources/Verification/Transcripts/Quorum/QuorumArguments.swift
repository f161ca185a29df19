import Raft

/// The arguments of a quorum directive: the voters, and the acknowledged index or vote of each.
struct QuorumArguments {
  /// Whether an outgoing configuration was given, even an empty one (`cfgj=zero`).
  private(set) var isJoint = false
  private(set) var incoming = MajorityConfig()
  private(set) var outgoing = MajorityConfig()
  /// The error message if the number of inputs differs from the number of voters.
  private(set) var mismatch: String?
  /// Each voter's acknowledged index or vote (1 for no, 2 for yes). Used only for lookups, so iteration order does not matter.
  private var inputs: [NodeID: LogIndex] = [:]

  init(_ directive: Directive) throws(TranscriptError) {
    var words = Words()
    for argument in directive.arguments { try words.take(argument, directive) }
    isJoint = words.isJoint
    incoming = MajorityConfig(words.incoming)
    outgoing = MajorityConfig(words.outgoing)
    // Inputs are matched to voters in order of first appearance in `cfg` and `cfgj`.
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

  /// The joint configuration with its halves swapped.
  var mirrored: JointConfig { JointConfig(incoming: outgoing, outgoing: incoming) }

  /// Returns the voter's acknowledged index.
  func index(of id: NodeID) -> LogIndex? { inputs[id] }

  func vote(of id: NodeID) -> Bool? { inputs[id].map { $0 != 1 } }
}

extension QuorumArguments {
  /// The raw argument values, in order.
  private struct Words {
    var isJoint = false
    var incoming: [NodeID] = []
    var outgoing: [NodeID] = []
    /// The acknowledged indexes. The placeholder `_`, for a voter that has acknowledged nothing, is stored as 0.
    var indexes: [LogIndex] = []
    /// The votes: 0 for a voter that has not voted (written `_`), 1 for no and 2 for yes.
    var votes: [LogIndex] = []

    /// Parses one argument. Arguments without a value are ignored, as in etcd/raft's tests.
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
