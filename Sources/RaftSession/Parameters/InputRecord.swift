import Raft
import RaftSimulation

/// The encoded arguments of an input, which follow its opcode in a journal.
package struct InputRecord {
  var writer = ByteWriter()
  /// The position of the opcode in the verb's ``RecordedVerb/codes``.
  var codePosition = 0
  /// The network before the input. Messages are encoded by their position in its queue.
  let network: Network
}

/// Decodes an ``InputRecord``.
package struct InputReader {
  /// Positioned after the opcode.
  var reader: ByteReader
  let codePosition: Int
  let network: Network

  /// Returns nil for an ID outside the valid range.
  mutating func readNode() -> NodeID? {
    guard let node = reader.readNumber().map({ NodeID($0) }), (1...ClusterSettings.nodeIDMax).contains(node) else { return nil }
    return node
  }
}
