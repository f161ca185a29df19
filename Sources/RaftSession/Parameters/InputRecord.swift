import Raft
import RaftSimulation

/// The bytes of an input in a journal, behind the one that says which verb gives it.
package struct InputRecord {
  /// What was written.
  var writer = ByteWriter()
  /// Which of the verb's codes begins it.
  var codePosition = 0
  /// The network before the input; messages are named by their place there.
  let network: Network
}

/// Reads what an ``InputRecord`` holds.
package struct InputReader {
  /// The journal, behind the byte that began the input.
  var reader: ByteReader
  /// Which of the verb's codes began it.
  let codePosition: Int
  /// The network before the input.
  let network: Network

  /// A node's identifier; nil where there can be no such node.
  mutating func readNode() -> NodeID? {
    guard let node = reader.readNumber().map({ NodeID($0) }), (1...NodeID(ClusterSettings.nodeCountMax)).contains(node) else { return nil }
    return node
  }
}
