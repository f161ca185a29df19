import Raft
import RaftExplanation
import RaftSession
import RaftSimulation

/// A query about the cluster's state. A lesson is checked by comparing the query's answer with what the lesson's text says.
public enum LessonQuery: Hashable, Sendable {
  /// `leader`: the leader's name, such as `S1`, or `nobody`
  case leader
  /// `term NODE`: the node's current term
  case term(NodeSelector)
  /// `role NODE`: `leader`, `candidate`, `follower` …
  case role(NodeSelector)
  /// `state NODE`: `up` or `down`
  case state(NodeSelector)
  /// `log NODE`: the node's log, such as `[·1]= [x1]`
  case log(NodeSelector)
  /// `slot NODE INDEX`: the value of the node's self-approved entry at that index, or `nothing`
  case slot(NodeSelector, LogIndex)
  /// `held NODE INDEX`: the value of the node's log entry or self-approved entry at that index, or `nothing`
  case held(NodeSelector, LogIndex)
  /// `holders INDEX VALUE`: the live nodes that have the value at that index, such as `S1, S2 and S4`, or `nobody`
  case holders(LogIndex, String)
  /// `committed INDEX`: the value committed at that index, or `nothing`
  case committed(LogIndex)
  /// `track INDEX`: the track that committed the index (`fast` or `classic`), or `none`
  case track(LogIndex)
  /// `aware INDEX`: the live nodes that know that the index is committed
  case aware(LogIndex)
  /// `index VALUE`: the index at which the value is committed, or `nowhere`
  case index(String)
  /// `commit NODE`: the highest index that the node knows to be committed, on either track
  case commit(NodeSelector)
  /// `applied NODE`: the node's applied index
  case applied(NodeSelector)
  /// `commit-indexes NODE` or `frontiers NODE`: the node's classic commit index, such as `6`, or `6+1` if its fast commit index is one higher
  case commitIndexes(NodeSelector)
  /// `compacted NODE`: the last compacted index, or 0
  case compacted(NodeSelector)
  /// `next NODE`: the index of the next entry that the leader will send to the node
  case nextIndex(NodeSelector)
  /// `match NODE`: the highest index at which the leader knows the node's log to match its own
  case matchIndex(NodeSelector)
  /// `timer NODE`: the ticks until the node's election timeout, or `none` if it leads or is down
  case timer(NodeSelector)
  /// `delays [everywhere]`: the message delays until the leader (or every live node) knew that the newest proposal was committed
  case delays(isEverywhere: Bool)
  /// `delays at NODE`: the same for one node, such as the proposer
  case delaysAt(NodeSelector)
  /// `messages [KIND] [INDEX] [from NODE] [to NODE]`: the number of matching messages in flight
  case messages(MessagePattern)
  /// `quorum classic|fast [of COUNT]`: the quorum size for the current voters, or for `COUNT` voters
  case quorum(CommitTrack, voters: Int?)
  /// `voters`: the number of voters
  case voters
  /// `members voters|learners|outgoing`: a list such as `S1, S2 and S4`, or `nobody`
  case members(MemberKind)
  /// `votes INDEX [VALUE]`: the number of fast votes that the leader has counted at that index
  case votes(LogIndex, String?)
  /// `grants`: the number of votes that the latest candidate has received
  case grants
  /// `reports INDEX VALUE`: how many of the nodes that voted for the latest candidate reported the value at that index
  case reports(LogIndex, String)
  /// `majority`: the smallest number that is more than half of the votes that the latest candidate has received
  case majority
  /// `recovered INDEX`: the value that the new leader recovered at that index, or `nothing`
  case recovered(LogIndex)
  /// `fast-track`: `open` or `closed`
  case fastTrack
  /// `broken`: the safety properties that were broken, or `none`
  case broken
  /// `value NODE KEY`: the key's value in the node's store, or `nothing`
  case value(NodeSelector, String)
  /// `read NODE KEY`: the result of the node's last read of the key, or `nothing`
  case read(NodeSelector, String)
}

extension LessonQuery {
  /// Whether the query's answer is a node or a list of nodes.
  var namesNodes: Bool {
    switch self {
    case .leader, .holders, .aware, .members: true
    default: false
    }
  }

  public static func parse(_ text: String) throws(CommandSyntaxError) -> LessonQuery {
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
    if reader.take("leader") { return .leader }
    if reader.take("delays") {
      if reader.take("at") { return .delaysAt(try reader.node()) }
      return .delays(isEverywhere: reader.take("everywhere"))
    }
    if reader.take("voters") { return .voters }
    if reader.take("members") {
      for kind in MemberKind.allCases where reader.take(kind.rawValue) { return .members(kind) }
      throw reader.unexpected("voters, learners or outgoing")
    }
    if reader.take("grants") { return .grants }
    if reader.take("majority") { return .majority }
    if reader.take("fast-track") { return .fastTrack }
    if reader.take("broken") { return .broken }
    if reader.take("index") { return .index(try reader.text("a value")) }
    if reader.take("quorum") { return try quorum(from: &reader) }
    if reader.take("messages") {
      var pattern = MessagePattern()
      try pattern.readParts(from: &reader)
      return .messages(pattern)
    }
    if let query = try readAtNode(from: &reader) { return query }
    return try readAtIndex(from: &reader)
  }

  private static func quorum(from reader: inout TokenReader) throws(CommandSyntaxError) -> LessonQuery {
    let isFast = reader.take("fast")
    if !isFast && !reader.take("classic") { throw reader.unexpected("classic or fast") }
    let voters = reader.take("of") ? try reader.number("a number of voters", in: 1...1000) : nil
    return .quorum(isFast ? .fast : .classic, voters: voters)
  }

  private static func readAtNode(from reader: inout TokenReader) throws(CommandSyntaxError) -> LessonQuery? {
    if reader.take("term") { return .term(try reader.node()) }
    if reader.take("role") { return .role(try reader.node()) }
    if reader.take("state") { return .state(try reader.node()) }
    if reader.take("log") { return .log(try reader.node()) }
    if reader.take("commit") { return .commit(try reader.node()) }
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
    if reader.take("holders") { return .holders(try reader.index(), try reader.text("a value")) }
    if reader.take("committed") { return .committed(try reader.index()) }
    if reader.take("track") { return .track(try reader.index()) }
    if reader.take("aware") { return .aware(try reader.index()) }
    if reader.take("reports") { return .reports(try reader.index(), try reader.text("a value")) }
    if reader.take("recovered") { return .recovered(try reader.index()) }
    if reader.take("votes") {
      let index = try reader.index()
      return .votes(index, reader.isAtEnd ? nil : try reader.text("a value"))
    }
    throw reader.unexpected("a query such as leader, term NODE or committed INDEX")
  }
}

public enum MemberKind: String, Hashable, Sendable, CaseIterable {
  /// The voters or, in a joint configuration, the incoming voters.
  case voters
  case learners
  /// In a joint configuration, the outgoing voters.
  case outgoing
}
