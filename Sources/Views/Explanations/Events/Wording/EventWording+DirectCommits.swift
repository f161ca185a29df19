import Raft
import Simulation

/// The event-log lines for rules E6, E7 and E10.
extension EventWording {
  func indexReleased(_ node: NodeID, _ index: LogIndex, _ proposer: NodeID) -> Line {
    line(node, "allows \(nodeName(proposer)) to commit index \(index) directly", .neutral, .e6)
      .because("\(nodeName(proposer)) asked to count for itself. It needs a majority of acknowledgements or a fast quorum of votes.")
      .inGeneral("A leader allows direct commits only while the fast track is open, so that no membership change is under way.")
  }

  func committedByAcknowledgements(_ node: NodeID, _ from: LogIndex, _ to: LogIndex, _ count: QuorumCount) -> Line {
    let name = nodeName(node)
    let text = "commits \(committedValues(node, from + 1, to)) directly: \(Self.acknowledgers(count, areSeveral: from + 1 < to))"
    return line(node, text, .classicCommit, .e6)
      .because("The leader allows a direct commit of index \(to), and \(name) has acks from \(nodeNames(count.agreeing)).")
      .inGeneral("An entry of the leader's term is committed once a majority has it on disk, whichever node finds that out.")
      .comparing(count.comparisons)
  }

  func committedByVotes(_ node: NodeID, _ index: LogIndex, _ count: QuorumCount) -> Line {
    let name = nodeName(node)
    let votes = "\(count.agreeing.count) of \(count.incoming.voters.count) votes (\(count.incoming.needed) needed)"
    return line(node, "commits \(committedValues(node, index, index)) directly, on the fast track: it has \(votes)", .fastCommit, .e6)
      .because(
        "\(name) has counted \(nodeNames(count.agreeing)). The leader's acknowledgement counts as its vote, and so does that of a proposer "
          + "that stores nothing until the leader's append arrives."
      )
      .inGeneral(
        "The leader has appended this value for a direct commit, and all earlier indexes are committed, so every later leader keeps it."
      )
      .comparing(count.comparisons)
  }

  func readHeld(_ node: NodeID, _ index: LogIndex, _ from: NodeID) -> Line {
    let name = nodeName(node)
    return line(node, "holds \(whose(from, at: node)) read until it knows that index \(index) is committed", .read, .e6)
      .because(
        "\(name) has allowed a direct commit of index \(index), so a client may have its answer, and the read must include that write. "
          + "But as far as \(name) knows, the entry can still be lost.")
  }

  func votesExpired(_ node: NodeID, _ index: LogIndex) -> Line {
    line(node, "discards the votes for index \(index), which it could not decide for an election timeout", .refused, .e7)
      .because("Old votes could commit a write long after its proposer gave up. A proposal that is still open gets new votes.")
  }

  func handoverHeld(_ node: NodeID, _ proposer: NodeID, _ reason: ProposalRefusal) -> Line {
    let name = nodeName(node)
    return line(node, "holds \(whose(proposer, at: node)) handover", .refused, .e7).ending(with: reason.phrase)
      .because(
        "The value lost its index on the fast track, and is not sent again. \(name) keeps it in memory until it can append or "
          + "forward it, or the proposal expires.")
  }

  func handoverResumed(_ node: NodeID, _ proposer: NodeID) -> Line {
    line(node, "stops holding \(whose(proposer, at: node)) handover, which continues on the classic track", .neutral, .e7)
      .because("A node appends or forwards a held handover as soon as it can.")
  }

  func handoverExpired(_ node: NodeID, _ proposer: NodeID) -> Line {
    line(node, "drops \(whose(proposer, at: node)) handover, because the proposal has expired", .refused, .e7)
      .because("A proposal lasts two election timeouts, so that a write is not applied long after its client gave up.")
  }

  func movesOffered(_ node: NodeID) -> Line {
    line(node, "offers to move the losers of collisions", .neutral, .e10)
      .because("A fast quorum has answered it, and no member has answered without allowing moves.")
  }

  func movesWithdrawn(_ node: NodeID) -> Line {
    line(node, "stops offering to move the losers of collisions", .neutral, .e10)
      .because("The leader cannot rely on every member to follow the rules for moved entries.")
  }

  func moved(_ node: NodeID, _ content: ContentID, _ from: LogIndex, _ to: LogIndex) -> Line {
    line(node, "moves \(explainer.quoted(content)) to index \(to), because another value won index \(from)", .decision, .e10)
      .because("The proposer need not send it again. The moved entry gets no votes, and needs a majority of acknowledgements.")
  }

  func moveRefused(_ node: NodeID, _ content: ContentID, _ index: LogIndex) -> Line {
    line(node, "tells \(nodeName(content.node)) that its proposal for index \(index) will not commit by a move", .refused, .e10)
      .because("A proposer may hand a losing value to the leader only once no moved entry for it can commit.")
  }

  func copyCounted(_ node: NodeID, _ voter: NodeID, _ reply: String, _ count: QuorumCount, _ kind: LineKind) -> Line {
    let verb = count.agreeing.contains(voter) ? "counts" : "notes"
    let reason =
      voter == node
      ? "A proposer counts itself once its own write is done. That takes no message."
      : "\(nodeName(node)) counts for itself, so that it need not wait for the leader's commit index."
    return line(node, "\(verb) \(whose(voter, at: node)) \(reply) (\(count.progress) for a direct commit)", kind, .e6)
      .because(reason)
      .comparing(count.comparisons)
  }

  func ignoredCopy(_ node: NodeID, _ reason: UncountedCopy) -> Line {
    let cause =
      switch reason {
      case .alreadyCommitted: "it already knows that index \(message?.index ?? 0) is committed"
      case .settingOff: "it runs without direct commits"
      case .laterTerm: "it has not reached term \(message?.term ?? 0) yet"
      case .notFollower: "only a follower commits directly"
      case .nothingNew: "it adds nothing to the count"
      }
    return line(node, "ignores the copy: \(cause)", .neutral, .e6)
  }

  /// Whether the leader releases the index in this event.
  func releases(_ index: LogIndex) -> Bool {
    facts.contains { if case .decision(_, .indexReleased(index, _)) = $0 { true } else { false } }
  }
}
