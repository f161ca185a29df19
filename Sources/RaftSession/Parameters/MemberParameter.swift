import Raft
import RaftSimulation

/// `NODE` by its number: one that is to change its part in the membership, and that need not exist yet.
package struct MemberParameter: InputParameter {
  fileprivate let kind: MemberChange.Kind

  package var usage: String { "NODE" }
  package var words: [WordKind] { [.node] }

  package func parse(_ reader: inout TokenReader) throws(CommandSyntaxError) -> NodeID { try reader.nodeID() }
  package func text(_ written: NodeID) -> String { "\(written)" }

  package func meanings(of written: NodeID, in run: Run) throws(CommandFailure) -> [NodeID] {
    try run.requireMembers([MemberChange(kind: kind, node: written)])
    return [written]
  }

  package func encode(_ held: NodeID, to record: inout InputRecord) { record.writer.write(number: held.value) }
  package func decode(_ record: inout InputReader) -> NodeID? { record.readNode() }
}

extension Parameter where Self == MemberParameter {
  static func member(_ kind: MemberChange.Kind) -> MemberParameter { MemberParameter(kind: kind) }
}
