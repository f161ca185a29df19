extension InteractionEnvironment {
  /// `status 1`: prints the progress of each member, if the node is the leader.
  func status(_ directive: Directive) throws(DirectiveFailure) {
    let position = try firstPosition(directive)
    for (id, progress) in nodes[position].raft.status.progress.pairs { output.write("\(id): \(progress)\n") }
  }
}
