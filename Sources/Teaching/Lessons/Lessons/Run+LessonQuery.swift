import Explanations
import Raft
import Runs
import Simulation

extension Run {
  /// Evaluates a lesson's query against the cluster at the cursor.
  ///
  /// - Throws: ``CommandFailure`` if the query names a node that does not exist, or the leader when there is none.
  package func answer(_ query: LessonQuery) throws(CommandFailure) -> String {
    switch query {
    case .cluster(let query): try value(of: query) ?? query.wordForNone
    case .voters: "\(membership.voters.count)"
    case .members(let kind): nodeNames(membership[kind])
    case .quorum(let track, let voters): quorum(track, voters: voters)
    case .grants: "\(recovery()?.grantCount ?? 0)"
    case .majority: "\(recovery()?.majority ?? 0)"
    case .reports(let index, let tag): "\(recovery()?.slots.first { $0.index == index }?.reports.count { $0.tag == tag } ?? 0)"
    case .recovered(let index): recoveredValue(at: index)
    case .votedFor(let selector): try node(selector).currentHardState.voteOrNoNode.ifAny.map(nodeName) ?? "nobody"
    }
  }

  private func recoveredValue(at index: LogIndex) -> String {
    guard let report = recovery() else { return "0" }
    return report.slots.first { $0.index == index }?.choice.tag ?? "nothing"
  }

  /// The numbers that a lesson may use as the total in a phrase such as `two of five`: the quorum sizes, the counts of all nodes, live
  /// nodes and voters, and the number of votes granted in the last election.
  var groupSizes: Set<Int> {
    let members = membership
    return [
      cluster.nodes.count, cluster.nodes.count { $0.isAlive }, members.voters.count, members.votersOutgoing.count, members.classicQuorum,
      members.fastQuorum, recovery()?.grantCount ?? 0,
    ]
  }

  private func quorum(_ track: CommitTrack, voters: Int?) -> String {
    let count = voters ?? membership.voters.count
    return "\(track == .fast ? QuorumSize.fast(voters: count) : QuorumSize.classic(voters: count))"
  }
}

extension ClusterQuery {
  /// What a lesson writes if the query has no answer.
  fileprivate var wordForNone: String {
    switch self {
    case .leader: "nobody"
    case .role: "down"
    case .index: "nowhere"
    case .delays, .delaysAt: "unknown"
    case .timer, .track, .broken: "none"
    default: "nothing"
    }
  }
}

extension MembershipView {
  fileprivate subscript(kind: MemberKind) -> [NodeID] {
    switch kind {
    case .voters: voters
    case .learners: learners
    case .outgoing: votersOutgoing
    }
  }
}

extension Run {
  /// Rewrites the logs quoted in a paragraph in the notation that the screen uses. For example, an author's `[x1]` becomes `[x t1]`.
  func typeset(_ paragraph: Lesson.Paragraph) -> Lesson.Paragraph {
    var paragraph = paragraph
    for (position, span) in paragraph.spans.enumerated() {
      guard case .cluster(.log(let selector)) = span.claim, let node = try? node(selector) else { continue }
      let text = PrintedForms.blocks(of: node, in: cluster)
      if !text.isEmpty { paragraph.spans[position].text = text }
    }
    return paragraph
  }
}
