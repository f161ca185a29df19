import Raft
import Runs
import Simulation

extension Cluster {
  /// The inputs that restart every node and remove every fault.
  var allRepairs: [Input] { nodes.flatMap { repairs(of: $0.id) } + (hasLinkFaults ? [.heal] : []) }

  /// The faults that stop these elections, or may. A slow link only delays one.
  ///
  /// - Parameter later: The state in which the candidates begin to campaign, if messages arrive before that.
  func faults(hindering ballots: [Ballot], in later: Cluster? = nil) -> [Fault] {
    let voters = Set(ballots.flatMap { $0.voters }).sorted()
    // A paused application matters only to a candidate, which has to apply its membership changes first.
    let hasEarlierRounds = ballots.count > 1
    let waiting = ballots.map { $0.candidate }.filter { candidate in
      guard let node = (later ?? self).node(candidate) else { return false }
      return node.hasUnappliedChange || (hasEarlierRounds && node.uncommittedChange != nil)
    }
    let own = voters.flatMap { voter in faults(of: voter).filter { $0 != .pausedApplication(voter) || waiting.contains(voter) } }
    return own + (hasLinkFaults ? ballots.flatMap(linkFaults) : [])
  }

  private func linkFaults(hindering ballot: Ballot) -> [Fault] {
    let usesPreVote = running(ballot.candidate)?.replica.config.preVote ?? settings.preVote
    return ballot.supporters.flatMap { supporter in
      let link = Link(from: ballot.candidate, to: supporter)
      let requests = faults(on: link, usesPreVote ? [.preVote, .vote] : [.vote])
      return requests + faults(on: link.reversed, usesPreVote ? [.preVoteResponse, .voteResponse] : [.voteResponse])
    }
  }

  /// The inputs after which these elections are sure to be held.
  func repairs(for ballots: [Ballot]) -> [Input] {
    var inputs: [Input] = []
    for voter in Set(ballots.flatMap { $0.voters }).sorted() {
      // Only a candidate may have to apply its entries.
      let isCandidate = ballots.contains { $0.candidate == voter }
      inputs += repairs(of: voter).filter { isCandidate || $0 != .holdApplication(voter, false) }
    }
    return inputs + (ballots.flatMap(linkFaults).isEmpty ? [] : [.heal])
  }

  /// The inputs that remove a node's faults. A node that is going to crash first writes as much as it still can.
  func repairs(of id: NodeID) -> [Input] {
    guard let node = node(id), node.crashPoint != nil else { return faults(of: id).flatMap { $0.fix } }
    var rehearsal = Rehearsal(self)
    if node.isDiskStalled { rehearsal.apply(.stallDisk(id, false)) }
    rehearsal.finishWrites(of: id)
    if rehearsal.state.running(id) != nil { rehearsal.apply(.crash(id, .now)) }
    return rehearsal.inputs + rehearsal.state.faults(of: id).flatMap { $0.fix }
  }
}
