import Raft
import RaftSimulation

/// Which messages a lossy network loses: drawn by link and by their position on it, so that two clusters on the same seed lose alike, though
/// they send different messages.
struct MessageLosses: Sendable {
  private let permille: UInt64
  private var lost: Set<MessageNumber> = []
  private var carried = LinkTable<UInt64>(repeating: 0)
  private var lastSeen: MessageNumber = 0

  /// - Parameter permille: of a thousand messages on each link so many are lost.
  init(permille: Int) { self.permille = UInt64(max(0, permille)) }

  /// Whether the message is lost instead of arriving.
  func contains(_ message: MessageNumber) -> Bool { lost.contains(message) }

  /// Draws for what was sent since the last time.
  mutating func draw(_ cluster: Cluster) {
    guard cluster.network.sentCount > lastSeen else { return }
    defer { lastSeen = cluster.network.sentCount }
    guard permille > 0 else { return }
    for item in cluster.network.messages.filter({ $0.number > lastSeen }).sorted(by: { $0.number < $1.number }) {
      let subject = item.link.from.value << 8 | item.link.to.value
      if cluster.randomness.happens(.raceLoss, subject: subject, ordinal: carried[item.link], permille: permille) {
        lost.insert(item.number)
      }
      carried[item.link] += 1
    }
  }
}
