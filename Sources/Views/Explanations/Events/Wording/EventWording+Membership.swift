import Raft
import Simulation
import TextFormats

extension EventWording {
  func confChangeRefused(_ node: NodeID, _ reason: ConfChangeRefusal) -> Line {
    let cause: String =
      switch reason {
      case .changePending(let index, let applied):
        "an earlier change may still be pending, since it has applied index \(applied) but not yet index \(index)"
      case .changeUnanswered(let index): "it has not applied the change at index \(index) yet"
      case .jointConfiguration: "it has to leave the joint configuration first"
      case .notJoint: "the configuration is not joint, so there is nothing to leave"
      case .noopUncommitted: "it has not committed its own no-op yet"
      }
    let text: String = "replaces the membership change with a no-op"
    if case .notJoint = reason { return line(node, text, .refused).ending(with: cause) }
    let rule: Rule? = if case .changePending = reason { .r14 } else { nil }
    return line(node, text, .refused, rule).ending(with: cause)
      .because("Two concurrent changes could produce quorums that do not overlap.")
  }

  func configured(_ node: NodeID, _ state: ConfState) -> Line {
    func share(_ voters: [NodeID], _ noun: String) -> String {
      "\(QuorumSize.classic(voters: voters.count, broken: settings.mutants.broken)) of \(counted(voters.count, noun))"
    }
    let isJoint: Bool = !state.votersOutgoing.isEmpty
    let text: String = "now uses \(isJoint ? "" : "a configuration with ")\(Explainer.words(for: state))"
    return line(node, text, .membership, isJoint ? .jointQuorums : nil)
      .because(claims.details.map { sentence($0) + "." }.joined())
      .inGeneral(
        "An election or a \(settings.fastPath ? "classic " : "")commit needs "
          + (isJoint
            ? "two majorities: \(share(state.voters, "new voter")) and \(share(state.votersOutgoing, "old voter"))."
            : "\(share(state.voters, "voter"))."))
  }
}
