import Raft
import Simulation

extension OnwardChoice {
  /// Returns the possible membership changes: adding or removing a node, swapping two nodes through a joint configuration, or leaving the
  /// joint configuration.
  static func changes(in cluster: Cluster) -> [OnwardChoice] {
    guard let leader = cluster.leader, let configuration = cluster.running(leader)?.raw.status.config.voters else { return [] }
    func choice(_ input: Input) -> OnwardChoice { OnwardChoice(kind: .change, inputs: [input], node: leader) }
    if configuration.isJoint { return [choice(.leaveJoint)] }
    let voters = Array(configuration.voters)
    let others = cluster.nodes.map { $0.id }.filter { !voters.contains($0) }
    let additions = others.map { choice(.member(MemberChange(kind: .add, node: $0))) }
    let removals = voters.count > 1 ? voters.map { choice(.member(MemberChange(kind: .remove, node: $0))) } : []
    let swaps = others.flatMap { incoming in
      voters.map { outgoing in
        let change = [MemberChange(kind: .add, node: incoming), MemberChange(kind: .remove, node: outgoing)]
        return choice(.joint(JointChange(change, transition: .jointExplicit)))
      }
    }
    return additions + removals + swaps
  }
}
