extension InteractionEnvironment {
  /// `raft-state`: prints each node's own view of its role, term and leader.
  func raftState() {
    for node in nodes {
      if node.isDown {
        output.write("\(node.id): down\n")
        continue
      }
      let status = node.raft.status
      let basic = status.basic
      let vote = status.config.voters.contains(basic.id) ? "(Voter)" : "(Non-Voter)"
      let leader = basic.softState.leader ?? 0
      output.write("\(basic.id): \(basic.softState.role) \(vote) Term:\(basic.hardState.term) Lead:\(leader)\n")
    }
  }
}
