extension Status {
  /// The status as single-line JSON in etcd/raft's format, with members sorted by ID:
  ///
  /// ```json
  /// {"id":"1","term":1,"vote":"1","commit":4,"lead":"1","raftState":"StateLeader","applied":4,
  ///  "progress":{"1":{"match":4,"next":5,"state":"StateReplicate"}},"leadtransferee":"0"}
  /// ```
  ///
  /// Node IDs are hexadecimal strings because they may not fit in a JSON number. Terms and indexes are numbers. The field
  /// `unansweredConfChange` is added while ``BasicStatus/unansweredConfChange`` is set.
  public var json: String {
    let members = progress.pairs.map { id, progress in
      "\"\(id.hexadecimalName)\":{\"match\":\(progress.match),\"next\":\(progress.next),\"state\":\"\(progress.state)\"}"
    }
    let (hard, soft) = (basic.hardState, basic.softState)
    let unanswered: String = basic.unansweredConfChange.map { ",\"unansweredConfChange\":\($0)" } ?? ""
    return "{\"id\":\"\(basic.id.hexadecimalName)\",\"term\":\(hard.term),\"vote\":\"\(hard.voteOrNoNode.hexadecimalName)\","
      + "\"commit\":\(hard.commit),\"lead\":\"\((soft.leader ?? noNode).hexadecimalName)\",\"raftState\":\"\(soft.role)\","
      + "\"applied\":\(basic.applied),\"progress\":{\(members.joined(separator: ","))},"
      + "\"leadtransferee\":\"\((basic.leadTransferee ?? noNode).hexadecimalName)\"\(unanswered)}"
  }
}

extension Status: CustomStringConvertible {
  /// The same as ``json``, as in etcd/raft.
  public var description: String { json }
}
