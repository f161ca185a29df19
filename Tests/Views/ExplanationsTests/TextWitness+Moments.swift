import Explanations
import Narration
import Raft
import Simulation

/// Checks an explanation's statements about the cluster's state at the event: leaders, votes, writes and applied entries.
extension TextWitness {
  /// Describes an error in a line or its explanation, or returns nil if there is none.
  mutating func objection(to why: Why, before: Cluster, after: Cluster) -> String? {
    guard let node = why.node, after.node(node)?.isAlive == true else { return nil }
    return decision(why, before, after) ?? idleVotes(why, node, after) ?? leaders(why, before) ?? learned(why, node, before, after)
      ?? accepted(why, node, before, after)
      ?? hold("causes", (!why.causes.contains { $0.event == why.event }, "the event is its own cause"))
  }

  /// Checks text such as `puts ‘x’ at index 2: 2 of 3 voters have voted`. The stated number of votes must not exceed the number of nodes
  /// that have an entry for that index on disk.
  private mutating func decision(_ why: Why, _ before: Cluster, _ after: Cluster) -> String? {
    guard let match = why.headline.firstMatch(of: Patterns.once(/^puts .* at index (\d+): (\d+) of \d+ voters? ha/)) else { return nil }
    let (index, votes) = (LogIndex(match.1) ?? 0, Int(match.2) ?? 0)
    // If no vote arrived in this event, the deciding vote is the leader's own, so look at the leader's disk after the event.
    let hasVoteArrived = before.network.messages.contains {
      $0.message.kind == .fastVote && before.network.linkStatus(of: $0) == .inFlight && after.network.message($0.number) == nil
    }
    let disks = before.nodes.compactMap { $0.id == why.node && !hasVoteArrived ? after.node($0.id)?.disk : $0.disk }
    let holders = disks.count { disk in disk.lastIndex() >= index || disk.slots.contains { $0.index == index } }
    return hold("decisions", (votes <= holders, "only \(holders) can have voted"))
  }

  /// Checks text such as `votes from 3 of the 3 voters`. If a quorum has voted, the index must be decided or the text must say why
  /// not.
  private mutating func idleVotes(_ why: Why, _ leader: NodeID, _ after: Cluster) -> String? {
    guard let match = (why.headline + why.paragraph).firstMatch(of: Patterns.once(/at index (\d+) .*votes from (\d+) of the (\d+) voters/)),
      why.headline.hasSuffix("needed)")
    else { return nil }
    let (index, votes, voters) = (LogIndex(match.1) ?? 0, Int(match.2) ?? 0, Int(match.3) ?? 0)
    let isDecided = (after.node(leader)?.raft?.replica.log.lastIndex ?? 0) >= index
    return hold("votes", (votes < voters / 2 + 1 || isDecided, "a quorum has voted, and nothing is decided"))
  }

  /// Checks that a node described as the leader, as in `S1 is the leader.`, really was the leader.
  private mutating func leaders(_ why: Why, _ before: Cluster) -> String? {
    let text = "\(why.headline). \(why.paragraph)"
    for match in text.matches(
      of: Patterns.once(/S(\d+)(?: is the leader\.| is the leader, and reported|, the leader, has)/))
    {
      let leader = before.node(NodeID(match.1) ?? 0)?.raft?.replica
      if let problem = hold("leaders", (leader?.role == .leader, "S\(match.1) leads no more")) { return problem }
    }
    return nil
  }

  /// Checks that text such as `learns from S1 that the log is committed up to index 2` is right about which entries the node has applied.
  private mutating func learned(_ why: Why, _ node: NodeID, _ before: Cluster, _ after: Cluster) -> String? {
    guard why.headline.hasPrefix("learns from "), let was = before.node(node), let now = after.node(node) else { return nil }
    let known = now.raft?.replica.log.knownCommit ?? 0
    if why.paragraph.hasSuffix(" can now apply the committed entries.") {
      return hold("applied", (now.application.appliedIndex >= known, "it has applied \(now.application.appliedIndex)"))
    }
    if let match = why.paragraph.firstMatch(of: Patterns.once(/had already applied the entries up to index (\d+)/)) {
      return hold(
        "applied before", (was.application.appliedIndex >= LogIndex(match.1) ?? 0, "it had applied \(was.application.appliedIndex)"))
    }
    if let match = why.paragraph.firstMatch(of: Patterns.once(/its log on disk ends at index (\d+)/)) {
      let end = now.disk.lastIndex()
      return hold("unwritten", (end == LogIndex(match.1) && end < known, "its disk ends at \(end)"))
    }
    return hold("not applied", (now.isApplicationHeld || now.application.appliedIndex < known, "it has applied all"))
  }

  /// Checks that a line says `accepts indexes 2–3` only if the append had new entries, and `already has …` only if it had none.
  private mutating func accepted(_ why: Why, _ node: NodeID, _ before: Cluster, _ after: Cluster) -> String? {
    guard
      let match = why.headline.firstMatch(
        of: Patterns.once(/^(accepts|already has) (?:the entr\w+ that S\d+ sent for )?index(?:es)? (?:\d+–)?(\d+)/)),
      let last = LogIndex(match.2),
      let (was, now) = before.node(node)?.raft.flatMap({ was in after.node(node)?.raft.map { (was.replica.log, $0.replica.log) } })
    else { return nil }
    // Entries that replace conflicting ones are new too.
    let isNew = was.lastIndex < last || was.termOrZero(at: last) != now.termOrZero(at: last)
    return hold("accepted", (isNew == (match.1 == "accepts"), "it \(isNew ? "lacked" : "had") \(last)"))
  }
}
