import Raft
import RaftSimulation

extension WhyNotBuilder {
  /// The halves of a configuration that have to agree, each with a word for it: one, unless the configuration is joint.
  ///
  /// - Parameters:
  ///   - union: the guard without which both halves are counted as one.
  ///   - incomingHalf: the guard without which the incoming half counts alone.
  private func halves(of config: JointConfig, union: BrokenRules, incomingHalf: BrokenRules) -> [(name: String, voters: [NodeID])] {
    let incoming = config.incoming.voters.ids
    if config.isJoint && !explainer.holds(union) { return [(" in both halves together", config.voters.ids)] }
    if config.isJoint && !explainer.holds(incomingHalf) { return [(" in the incoming half", incoming)] }
    return config.isJoint ? [(" in the incoming half", incoming), (" in the outgoing half", config.outgoing.voters.ids)] : [("", incoming)]
  }

  /// The halves that have to acknowledge an index.
  func commitHalves(of config: JointConfig) -> [(name: String, voters: [NodeID])] {
    halves(of: config, union: [.commitByUnion], incomingHalf: [.commitByIncomingHalf])
  }

  /// The acknowledgements of an index that a leader has, and who lacks, with the first of the steps that would bring that voter's word.
  func addClassicNeeds(
    to answer: inout WhyNot, _ index: LogIndex, _ leader: NodeID, _ replica: Replica, _ steps: [WhyNot.Step]
  ) {
    if replica.tracker.config.voters.isJoint, answer.rule == .r5 || answer.rule == .r6 { answer.rule = .jointQuorums }
    for half in commitHalves(of: replica.tracker.config.voters) {
      let matching = half.voters.filter { replica.tracker.progress.hasMatched(index, $0) }
      let quorum = replica.decisionQuorum(voters: half.voters.count)
      let what = "acknowledgements of \(index)\(half.name)"
      let isPlaced = replica.log.lastIndex >= index
      let share = isPlaced ? Self.share(matching, of: quorum, what) : absence(of: index, leader, replica)
      let text = (cluster.settings.fastPath ? "classic track: " : "") + share
      // What is not there yet is said once, whatever the halves.
      if !answer.needs.contains(where: { $0.text == text }) {
        answer.needs.append(WhyNot.Need(what: what, nodes: matching, needed: quorum, text: text))
      }
      // Nobody can acknowledge what nobody has proposed; on the fast track votes may still bring it.
      let isOpen = !isPlaced && isVotedOn(index, leader)
      if !isPlaced && !isOpen { continue }
      let steps = answer.helpful + steps
      let heard = matching + (isOpen ? votersHeard(at: index, by: leader) : [])
      for voter in half.voters where !heard.contains(voter) && (voter != leader || isOpen || cluster.hasWaitingWrites(leader)) {
        if answer.obstacles.contains(where: { $0.node == voter }) { continue }
        let match = replica.tracker.progress[voter]?.match ?? 0
        let kinds = Self.replicating + [.propose] + (isOpen ? [.fastProposal, .fastVote] : [])
        let decisive = decisiveSteps(of: steps, voter, leader) { state in
          state.running(leader)?.replica.tracker.progress.hasMatched(index, voter) == true
            || isOpen && WhyNotBuilder(state).votersHeard(at: index, by: leader).contains(voter)
        }
        let silence = silence(of: voter, to: leader, endedBy: decisive, through: kinds) { $0.brings(index) || $0.bringsCloser(match) }
        answer.obstacles.append(WhyNot.Obstacle(node: voter, text: isOpen && voter == leader ? ownVote(of: leader, at: index) : silence))
      }
    }
    if replica.log.lastIndex >= index, let later = shareAfterChange(before: index, leader, replica) {
      answer.needs[answer.needs.count - 1].text += "; \(later)"
    }
  }

  /// Of all steps that move a voter's word on, the one with which the leader has heard it: by itself, or behind those before it. Much may be on its way
  /// between two nodes that is about something else.
  private func decisiveSteps(of steps: [WhyNot.Step], _ voter: NodeID, _ leader: NodeID, _ isHeard: (Cluster) -> Bool) -> [WhyNot.Step] {
    let all = steps.filter { $0.speaks(for: voter, to: leader) }
    // What the voter has said already goes before what it would say.
    let said = all.filter { $0.message != nil && $0.link == Link(from: voter, to: leader) }
    let own = said + all.filter { !said.contains($0) }
    func isEnough(_ step: WhyNot.Step) -> Bool {
      var end = cluster
      return end.carryOut(step) && isHeard(end)
    }
    if let step = own.first(where: isEnough) { return [step] }
    var state = cluster
    return own.first { step in state.carryOut(step) && isHeard(state) }.map { [$0] } ?? []
  }

  /// Why a leader has nothing at an index: too few have voted, nobody has proposed it, or it takes no proposals, since it was removed.
  private func absence(of index: LogIndex, _ leader: NodeID, _ replica: Replica) -> String {
    let nothing = "\(nodeName(leader)) has placed nothing at \(index) yet"
    guard replica.tracker.progress[leader] == nil else {
      // What is proposed comes to stand at the next free index, and at no other.
      let adrift = index == replica.log.lastIndex + 1 ? proposalsAdrift.map { "; \($0)" } ?? "" : ""
      if !isVotedOn(index, leader) { return nothing + adrift }
      let (heard, voters) = (votersHeard(at: index, by: leader), replica.tracker.voterNodes.count)
      let quorum = replica.decisionQuorum(voters: voters)
      if heard.count >= quorum || cluster.running(leader)?.fastStatus.closure != nil { return nothing }
      let names = heard.isEmpty ? "" : " (\(nodeNames(heard)))"
      return "\(nothing): it decides by \(quorum) of \(voters) votes, and has \(heard.count)\(names)"
    }
    return "\(nodeName(leader)) places nothing at \(index): it was removed from the members, and drops every proposal until another leads"
  }

  /// The votes that a candidate has, and what the others say or would say.
  func addBallotNeeds(
    to answer: inout WhyNot, _ standing: Replica, what: String, obstacle: (NodeID) -> String
  ) {
    if standing.tracker.config.voters.isJoint, answer.rule == .r1 { answer.rule = .jointQuorums }
    for half in halves(of: standing.tracker.config.voters, union: [.electionByUnion], incomingHalf: [.electionByIncomingHalf]) {
      let grants = half.voters.filter { standing.campaignVote(of: $0) == true }
      let quorum = standing.decisionQuorum(voters: half.voters.count)
      let what = what + half.name
      answer.needs.append(WhyNot.Need(what: what, nodes: grants, needed: quorum, text: Self.share(grants, of: quorum, what)))
      for voter in half.voters where voter != standing.id && !grants.contains(voter) {
        if answer.obstacles.contains(where: { $0.node == voter }) { continue }
        answer.obstacles.append(WhyNot.Obstacle(node: voter, text: obstacle(voter)))
      }
    }
  }
}
