extension ClusterSettings {
  /// Draws how a random schedule's cluster is set up. Each setting is the usual one in part of the seeds; among the others are extreme ones,
  /// with which a node gets on one entry, one message or one byte at a time.
  init(drawnFrom randomness: Randomness, nodeCount: Int, fastPath: Bool, bootstrap: Bool) {
    self.init(nodeCount: nodeCount, seed: randomness.seed, fastPath: fastPath)
    func happens(_ setting: SettingDraw, _ permille: UInt64) -> Bool {
      randomness.happens(.settings, ordinal: setting.rawValue, permille: permille)
    }
    self.bootstrap = bootstrap
    preVote = happens(.preVote, 300)
    checkQuorum = happens(.checkQuorum, 300)
    isApplicationDurable = happens(.durableApplication, 700)
    readsByLease = checkQuorum && happens(.readsByLease, 500)
    hasSlowDisks = happens(.slowDisks, 400)
    leadsWhenRemoved = happens(.leadsWhenRemoved, 300)
    yieldsUnderContention = fastPath && happens(.yieldsUnderContention, 500)
    if !bootstrap && nodeCount < Self.nodeCountMax && happens(.learner, 150) { learnerCount = 1 }
    // One entry a message: what a new leader has recovered then arrives in parts.
    if happens(.entryPerMessage, 250) { messageBytesMax = 0 } else if happens(.smallMessages, 150) { messageBytesMax = 64 }
    limits = NodeLimits(drawnFrom: randomness, messageBytesMax: Int(messageBytesMax))
  }
}

extension NodeLimits {
  /// What is drawn. A new key goes to the end, so that each seed draws the others as before.
  private enum DrawKey: UInt64 {
    case fastWindow = 1
    case fastProposalsMax, fastVoteRepeatsMax, fastDecisionTicks, fastRetransmitTicks, fastBackOffTicksMax, inflightMessagesMax,
      uncommittedBytesMax, inflightBytesMax
  }

  /// Draws the sizes and times of a random schedule's nodes.
  init(drawnFrom randomness: Randomness, messageBytesMax: Int) {
    /// One of the values in so many in a thousand seeds, else the usual one.
    func draw(_ key: DrawKey, _ usual: Int, _ permille: UInt64, _ others: [Int]) -> Int {
      let ordinal = key.rawValue
      guard randomness.happens(.limits, ordinal: 2 * ordinal, permille: permille) else { return usual }
      return others[Int(randomness.draw(.limits, ordinal: 2 * ordinal + 1, below: UInt64(others.count)))]
    }
    fastWindow = draw(.fastWindow, fastWindow, 400, [1, 1, 2, 3, 8, 1 << 16])
    fastProposalsMax = draw(.fastProposalsMax, fastProposalsMax, 200, [1, 2, 8])
    fastVoteRepeatsMax = draw(.fastVoteRepeatsMax, fastVoteRepeatsMax, 300, [1, 1, 64])
    fastDecisionTicks = draw(.fastDecisionTicks, fastDecisionTicks, 400, [1, 1, 4, 30])
    fastRetransmitTicks = draw(.fastRetransmitTicks, fastRetransmitTicks, 300, [1, 1, 9, 30])
    fastBackOffTicksMax = draw(.fastBackOffTicksMax, fastBackOffTicksMax, 300, [1, 1, 2, 100])
    inflightMessagesMax = draw(.inflightMessagesMax, inflightMessagesMax, 300, [1, 1, 2, 5])
    uncommittedBytesMax = draw(.uncommittedBytesMax, uncommittedBytesMax, 300, [1, 12, 24, 100])
    // No less than one message may have; with the usual size of messages there is no limit that these clusters would reach.
    let room = max(messageBytesMax, 1)
    inflightBytesMax = draw(.inflightBytesMax, inflightBytesMax, 300, room <= 1 << 10 ? [room, room + 20, 4 * room + 40] : [0])
  }
}
