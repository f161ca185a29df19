import Raft
import Simulation

/// Collects the encoded arguments of one input. In an encoded journal, the arguments follow the input's opcode.
package struct InputRecord {
  var writer = ByteWriter()
  /// Selects the opcode to write, as an index into the verb's ``Verb/Recording/codes``.
  var codePosition = 0
  /// The state of the network before the input. Messages are encoded by their position in the network's delivery queue.
  let network: Network
}

/// Decodes an ``InputRecord``.
package struct InputReader {
  /// The journal's bytes, positioned just after the input's opcode.
  var reader: ByteReader
  let codePosition: Int
  let network: Network

  /// Reads a node ID. Returns nil if it is outside the valid range.
  mutating func readNode() -> NodeID? {
    guard let node = reader.readNumber().map({ NodeID($0) }), (1...ClusterSettings.nodeIDMax).contains(node) else { return nil }
    return node
  }
}
