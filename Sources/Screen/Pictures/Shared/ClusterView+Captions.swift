import ClusterView
import Raft
import TerminalUI

// The words about quorums that both painters show.
extension ClusterView {
  /// The ways to caption a side of a partition, longest first.
  func captions(of side: NetworkView.Side) -> [StyledText] {
    let verdict = side.hasQuorum ? "quorum" : "no quorum"
    let counted = countedVoters
    let running = nodes.count { side.nodes.contains($0.id) && $0.isRunning && counted.contains($0.id) }
    let long = counted.isEmpty ? verdict : "\(running) of \(counted.count): \(verdict)"
    return [long, verdict].map { StyledText($0, side.hasQuorum ? .reached : .linkCut, .bold) }
  }

  /// The letter of a node's side of a partition, or nothing if there is no partition.
  func sideLetter(of node: NodeID) -> String {
    guard let side = network.sides.firstIndex(where: { $0.nodes.contains(node) }) else { return "" }
    return String(UnicodeScalar(UInt8(ascii: "A") + UInt8(side % 26)))
  }

  /// The two halves of a joint configuration, or nil if there is none.
  var jointText: String? {
    guard let voters, !outgoingVoters.isEmpty else { return nil }
    return "old \(list(outgoingVoters)), new \(list(voters))"
  }

  /// The nodes among which a quorum is counted. Empty if they are unknown, or if a joint configuration makes one count meaningless.
  private var countedVoters: [NodeID] {
    if let voters { return outgoingVoters.isEmpty ? voters : [] }
    return membership == nil ? nodes.filter { $0.role != .nonMember && $0.role != .learner }.map { $0.id } : []
  }
}

extension NetworkView.Cut {
  /// Formats the cut link as `S1↔S3`, or as `S1→S3` if only one direction is cut.
  package func text(in view: ClusterView) -> String { view.name(of: from) + (isBothWays ? "↔" : "→") + view.name(of: to) }
}
