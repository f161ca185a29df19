import Raft

/// A word that a lesson's page puts under an index of one node's log.
package struct LogMark: Hashable, Sendable {
  package let node: NodeID
  package let index: LogIndex
  package let word: String

  package init(node: NodeID, index: LogIndex, _ word: String) {
    self.node = node
    self.index = index
    self.word = word
  }
}
