import Explanations
import Raft
import Runs
import Simulation

/// A query about the cluster's state. A lesson is checked by comparing the query's answer with what the lesson's text says.
package enum LessonQuery: Hashable, Sendable {
  /// A query that expectations can ask too. The others need the membership or the recovery as the screen explains them.
  case cluster(ClusterQuery)
  /// `quorum classic|fast [of COUNT]`: the quorum size for the current voters, or for `COUNT` voters
  case quorum(CommitTrack, voters: Int?)
  /// `voters`: the number of voters
  case voters
  /// `members voters|learners|outgoing`: a list such as `S1, S2 and S4`, or `nobody`
  case members(MemberKind)
  /// `grants`: the number of votes that the latest candidate has received
  case grants
  /// `reports INDEX VALUE`: how many of the nodes that voted for the latest candidate reported the value at that index
  case reports(LogIndex, String)
  /// `majority`: the smallest number that is more than half of the votes that the latest candidate has received
  case majority
  /// `recovered INDEX`: the value that the new leader recovered at that index, or `nothing`
  case recovered(LogIndex)
  /// `voted-for NODE`: the candidate that the node has voted for in its current term, or `nobody`
  case votedFor(NodeSelector)
}

extension LessonQuery {
  /// Whether the query's answer is a node or a list of nodes.
  var namesNodes: Bool {
    switch self {
    case .cluster(.leader), .cluster(.holders), .cluster(.aware), .members: true
    default: false
    }
  }

  package static func parse(_ text: String) throws(CommandSyntaxError) -> LessonQuery {
    var warnings: [String] = []
    return try parse(text, warnings: &warnings)
  }

  static func parse(_ text: String, warnings: inout [String]) throws(CommandSyntaxError) -> LessonQuery {
    var reader = TokenReader(try Token.words(of: text))
    let query = try read(from: &reader)
    try reader.end()
    warnings += reader.warnings
    return query
  }

  private static func read(from reader: inout TokenReader) throws(CommandSyntaxError) -> LessonQuery {
    if reader.take("leader") { return .cluster(.leader) }
    if reader.take("delays") {
      if reader.take("at") { return .cluster(.delaysAt(try reader.node())) }
      return .cluster(.delays(isEverywhere: reader.take("everywhere")))
    }
    if reader.take("voters") { return .voters }
    if reader.take("members") {
      for kind in MemberKind.allCases where reader.take(kind.rawValue) { return .members(kind) }
      throw reader.unexpected("voters, learners or outgoing")
    }
    if reader.take("voted-for") { return .votedFor(try reader.node()) }
    if reader.take("grants") { return .grants }
    if reader.take("majority") { return .majority }
    if reader.take("fast-track") { return .cluster(.fastTrack) }
    if reader.take("broken") { return .cluster(.broken) }
    if reader.take("index") { return .cluster(.index(try reader.text("a value"))) }
    if reader.take("quorum") { return try quorum(from: &reader) }
    if reader.take("messages") {
      var pattern = MessagePattern()
      try pattern.readParts(from: &reader)
      return .cluster(.messages(pattern))
    }
    if let query = try readAtNode(from: &reader) { return .cluster(query) }
    return try readAtIndex(from: &reader)
  }

  private static func quorum(from reader: inout TokenReader) throws(CommandSyntaxError) -> LessonQuery {
    let isFast = reader.take("fast")
    if !isFast && !reader.take("classic") { throw reader.unexpected("classic or fast") }
    let voters = reader.take("of") ? try reader.number("a number of voters", in: 1...1000) : nil
    return .quorum(isFast ? .fast : .classic, voters: voters)
  }

  private static func readAtNode(from reader: inout TokenReader) throws(CommandSyntaxError) -> ClusterQuery? {
    if reader.take("term") { return .term(try reader.node()) }
    if reader.take("role") { return .role(try reader.node()) }
    if reader.take("state") { return .state(try reader.node()) }
    if reader.take("log") { return .log(try reader.node()) }
    if reader.take("commit") { return .knownCommit(try reader.node()) }
    if reader.take("applied") { return .applied(try reader.node()) }
    if reader.take("commit-indexes") || reader.take("frontiers") { return .commitIndexes(try reader.node()) }
    if reader.take("compacted") { return .compacted(try reader.node()) }
    if reader.take("next") { return .nextIndex(try reader.node()) }
    if reader.take("match") { return .matchIndex(try reader.node()) }
    if reader.take("timer") { return .timer(try reader.node()) }
    if reader.take("slot") { return .slot(try reader.node(), try reader.index()) }
    if reader.take("held") { return .held(try reader.node(), try reader.index()) }
    if reader.take("value") { return .value(try reader.node(), try reader.text("a key")) }
    if reader.take("read") { return .read(try reader.node(), try reader.text("a key")) }
    return nil
  }

  private static func readAtIndex(from reader: inout TokenReader) throws(CommandSyntaxError) -> LessonQuery {
    if reader.take("holders") { return .cluster(.holders(try reader.index(), try reader.text("a value"))) }
    if reader.take("committed") { return .cluster(.committed(try reader.index())) }
    if reader.take("track") { return .cluster(.track(try reader.index())) }
    if reader.take("aware") { return .cluster(.aware(try reader.index())) }
    if reader.take("reports") { return .reports(try reader.index(), try reader.text("a value")) }
    if reader.take("recovered") { return .recovered(try reader.index()) }
    if reader.take("votes") {
      let index = try reader.index()
      return .cluster(.votes(index, reader.isAtEnd ? nil : try reader.text("a value")))
    }
    throw reader.unexpected("a query such as leader, term NODE or committed INDEX")
  }
}

package enum MemberKind: String, Hashable, Sendable, CaseIterable {
  /// The voters or, in a joint configuration, the incoming voters.
  case voters
  case learners
  /// In a joint configuration, the outgoing voters.
  case outgoing
}
