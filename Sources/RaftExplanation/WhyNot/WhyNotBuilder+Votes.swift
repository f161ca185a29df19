import Raft
import RaftSimulation

/// The votes of the fast track.
extension WhyNotBuilder {
  /// Whether votes can bring an index about: some were given or are on their way, or somebody proposes straight to all nodes. What a leader appends by itself
  /// nobody votes on.
  func isVotedOn(_ index: LogIndex, _ leader: NodeID) -> Bool {
    guard cluster.settings.fastPath, let raft = cluster.running(leader) else { return false }
    if raft.fastStatus.tallies.contains(where: { $0.index == index && !$0.candidates.isEmpty }) { return true }
    let kinds: [MessageKind] = [.fastProposal, .fastVote]
    return cluster.network.messages.contains { kinds.contains($0.message.kind) && $0.message.entries.contains { $0.index == index } }
      || cluster.nodes.contains { $0.raft?.replica.slots.entries.contains { $0.index == index } == true }
  }

  /// Who has told a leader what stands at an index.
  func votersHeard(at index: LogIndex, by leader: NodeID) -> [NodeID] {
    let tally = cluster.running(leader)?.fastStatus.tallies.first { $0.index == index }
    return (tally?.candidates.flatMap(\.voters) ?? []).sorted()
  }

  /// Why a leader has no value of its own at an index on which others vote.
  func ownVote(of leader: NodeID, at index: LogIndex) -> String {
    let proposal = cluster.network.messages.first { item in
      item.message.kind == .fastProposal && item.message.to == leader && item.message.entries.contains { $0.index == index }
        && cluster.network.passage(of: item) == .inFlight
    }
    return proposal.map(travels) ?? "holds nothing there yet, and votes for what it decides"
  }

  func addFastNeed(to answer: inout WhyNot, _ index: LogIndex, _ leader: NodeID, _ replica: Replica) {
    guard cluster.settings.fastPath, let raft = cluster.running(leader) else { return }
    if let closure = raft.fastStatus.closure {
      answer.needs.append(
        WhyNot.Need(what: "the fast track", nodes: [], needed: 1, text: "the fast track is closed at \(nodeName(leader)): \(closure.words)")
      )
      answer.rule = closure.rule
      return
    }
    let voters = replica.tracker.config.voters.incoming.voters.ids
    let quorum = replica.fastCommitQuorum(voters: voters.count)
    let tally = raft.fastStatus.tallies.first { $0.index == index }
    let best = tally?.candidates.first { $0.content == tally?.decided } ?? tally?.candidates.first
    let tag = best.map { EntryValue($0.entry).quoted }
    let what = "votes" + (tag.map { " for \($0)" } ?? "")
    var share = Self.share(best?.voters ?? [], of: quorum, what)
    if let best {
      let others = voters.filter { !best.voters.contains($0) && holdsOther(than: best.content, at: index, $0, tally) }
      if voters.count - others.count < quorum {
        share =
          "\(best.voters.count) of \(quorum) \(what) (\(nodeNames(best.voters))), and no quorum can come: \(nodeNames(others)) "
          + "\(others.count == 1 ? "holds" : "hold") something else there"
      }
    }
    // The leader votes for what it places, so its vote comes with its decision.
    let isOwnMissing = replica.log.lastIndex < index && best?.voters.contains(leader) != true
    if isOwnMissing { share += "; \(nodeName(leader)) adds its own when it decides" }
    answer.needs.append(WhyNot.Need(what: what, nodes: best?.voters ?? [], needed: quorum, text: "fast track: " + share))
    for candidate in tally?.candidates ?? [] where candidate.content != best?.content {
      for voter in candidate.voters {
        let vote = "voted for \(EntryValue(candidate.entry).quoted), and cannot vote again"
        let helping = answer.helpful.first { $0.message != nil && $0.speaks(for: voter, to: leader) }
        let help = helping?.message.flatMap(cluster.network.message).map { "; but \(travels($0))" } ?? ""
        answer.obstacles.append(WhyNot.Obstacle(node: voter, text: vote + help))
      }
    }
  }

  /// Whether a voter holds another value at an index than one, or has voted for another.
  private func holdsOther(than content: ContentID, at index: LogIndex, _ voter: NodeID, _ tally: FastTally?) -> Bool {
    if tally?.candidates.contains(where: { $0.content != content && $0.voters.contains(voter) }) == true { return true }
    guard let replica = cluster.running(voter)?.replica else { return false }
    let held = replica.log.entry(at: index) ?? replica.slots.entries.first { $0.index == index }
    return held.map { $0.content != content } ?? false
  }
}
