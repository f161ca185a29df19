/// Decides when a proposer resends its oldest waiting fast proposal (rule L1).
///
/// A late message is not a lost one. If every waiting value were resent, a full link would make them late, and their copies would keep it
/// full. So, as in TCP, there is one timer for all of them. It starts again when the oldest is answered, and its timeout doubles with each
/// resend. The timeout then stays long until an answer shows how long a round trip really takes (Karn's algorithm).
struct ResendTimer: Hashable, Sendable {
  private var ticks: Int = 0
  /// The timeout that resends and answers have led to, before it is clamped.
  private var learnedTimeout: Int = 0
  /// Whether the oldest proposal has been resent, so that its answer may be to either copy.
  private var hasFired: Bool = false
  /// Whether there is a sign that the oldest proposal was lost. It is then resent at the next tick, unless the link is known to be slow.
  var suspectsLoss: Bool = false

  /// Advances the timer while a proposal waits, and returns whether to resend the oldest.
  mutating func tick(timeouts: ClosedRange<Int>) -> Bool {
    let timeout: Int = min(max(learnedTimeout, timeouts.lowerBound), timeouts.upperBound)
    let isLinkQuick: Bool = timeout == timeouts.lowerBound
    ticks += 1
    guard ticks >= timeout || (suspectsLoss && isLinkQuick) else { return false }
    ticks = 0
    learnedTimeout = 2 * timeout
    hasFired = true
    suspectsLoss = false
    return true
  }

  /// Starts the timer again, because the oldest proposal has been answered so many ticks after it was last sent.
  mutating func noteAnswer(after waitedTicks: Int, hasSuccessor: Bool) {
    // An answer that follows a copy at once is probably to that copy, so what was sent with the original may be lost too. A lone writer
    // must not conclude that: if its round trip is as long as the timeout, it would resend every value.
    let wasLost: Bool = hasFired && waitedTicks == 0 && hasSuccessor
    if !hasFired || wasLost { learnedTimeout = 2 * waitedTicks }
    ticks = 0
    hasFired = false
    suspectsLoss = wasLost
  }

  /// Forgets the timeout, which says nothing about the way to another leader.
  mutating func noteNewTerm() { learnedTimeout = 0 }
}

extension ResendTimer: StateEncodable {
  func encode(into encoder: inout StateEncoder) {
    encoder.encode(ticks)
    encoder.encode(learnedTimeout)
    encoder.encode(hasFired)
    encoder.encode(suspectsLoss)
  }
}

extension ResendTimer: StateArchivable {
  mutating func serialize(with archive: inout some StateArchive) {
    archive.serialize(natural: &ticks)
    archive.serialize(natural: &learnedTimeout)
    archive.serialize(&hasFired)
    archive.serialize(&suspectsLoss)
  }
}
