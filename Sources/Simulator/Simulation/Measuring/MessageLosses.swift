import Raft

/// Chooses the messages that a lossy network drops. Each choice depends only on the link and on how many messages it has carried, so two
/// clusters with the same seed see similar losses even though they send different messages.
package struct MessageLosses: Sendable {
  private let permille: UInt64
  private var lost: Set<MessageNumber> = []
  private var carried = LinkTable<UInt64>(repeating: 0)
  private var lastSeen: MessageNumber = 0

  /// - Parameter permille: The number of messages lost per thousand on each link.
  init(permille: Int) { self.permille = UInt64(max(0, permille)) }

  /// Whether the message will be dropped.
  func contains(_ message: MessageNumber) -> Bool { lost.contains(message) }

  /// Decides which of the messages sent since the last call will be dropped.
  mutating func draw(_ cluster: Cluster) {
    guard permille > 0, cluster.network.sentCount > lastSeen else { return }
    defer { lastSeen = cluster.network.sentCount }
    for item in cluster.network.messages.filter({ $0.number > lastSeen }).sorted(by: { $0.number < $1.number }) {
      let subject = item.link.from.value << 8 | item.link.to.value
      if cluster.randomness.happens(.raceLoss, subject: subject, ordinal: carried[item.link], permille: permille) {
        lost.insert(item.number)
      }
      carried[item.link] += 1
    }
  }
}
