/// Which disturbances a random schedule uses, and how often, in a thousand events. Each seed draws its own: a schedule that uses everything
/// at once seldom gets deep into anything (Groce and others: Swarm Testing, 2012).
public struct Swarm: Hashable, Sendable {
  /// Messages are lost.
  public var drop: UInt64
  /// Messages arrive twice.
  public var duplicate: UInt64
  /// Of a thousand deliveries, so many take a random message instead of the next one.
  public var reorder: UInt64
  /// Links are cut one way.
  public var cut: UInt64
  /// The nodes are parted in two groups.
  public var partition: UInt64
  /// All links are mended.
  public var heal: UInt64
  /// A node crashes, between inputs or at a write.
  public var crash: UInt64
  /// A node that is down starts again.
  public var restart: UInt64
  /// A client proposes.
  public var propose: UInt64
  /// Several clients propose at once.
  public var contend: UInt64
  /// A client reads.
  public var read: UInt64
  /// A node starts an election without having waited.
  public var campaign: UInt64
  /// The leader hands over its leadership.
  public var transfer: UInt64
  /// A node takes a snapshot, or cuts its log.
  public var compact: UInt64
  /// All clocks tick.
  public var tick: UInt64
  /// One clock ticks.
  public var skew: UInt64
  /// New fast proposals are stopped or allowed.
  public var fast: UInt64

  /// How many in a thousand kinds of messages travel slowly in a rough phase: votes that arrive long before the append of the same index
  /// lead to where the tracks differ.
  public var stall: UInt64
  /// How many in a thousand phases are calm: messages arrive in order and nothing breaks, so that there is something to break afterwards.
  public var calm: UInt64

  /// How many in a thousand fast commits are followed at once by a crash of the leader or by an election elsewhere, before anybody else has
  /// heard of them.
  public var electionAfterFastCommit: UInt64

  /// Right after an election, so many in a thousand events are a read: whether a new leader knows yet what the old one had committed shows in
  /// nothing else.
  public var readAfterElection: UInt64

  /// A write reaches a slow disk.
  public var persist: UInt64
  /// How many in a thousand writes that could reach some disk pass over one certain node, whose disk is the slowest.
  public var laggard: UInt64
  /// An application takes no committed entries for a while, or goes on (with slow disks).
  public var lag: UInt64
  /// A message is kept back until much later: across elections, crashes and restarts. As often one is let go.
  public var hold: UInt64
  /// A node asks for votes, crashes, starts again and asks once more, while the answers to its earlier life are on their way.
  public var secondLife: UInt64
  /// A node is elected, takes proposals that nobody else hears of, and is overtaken.
  public var riseAndFall: UInt64
  /// How many in a thousand events in which a node promises something are followed at once by a crash of that node.
  public var crashAfterPromise: UInt64
  /// Something is committed barely, and a rival who lacks it is elected barely.
  public var duel: UInt64
  /// How many in a thousand events in which a guard decides for the first time as it does are followed at once by a duel: the schedule goes after
  /// what it has seldom seen.
  public var curiosity: UInt64
  /// A node is added, promoted, demoted to a learner or removed.
  public var member: UInt64
  /// Several members change at once.
  public var reconfigure: UInt64

  /// What is drawn. A new key goes to the end, so that each seed draws the others as before.
  private enum DrawKey: UInt64 {
    case drop = 1
    case duplicate, reorder, cut, partition, crash, propose, contend, read, campaign, transfer, compact, tick, skew, fast, stall, calm,
      electionAfterFastCommit, persist, member, reconfigure, readAfterElection, laggard, lag, hold, secondLife, crashAfterPromise,
      riseAndFall, duel, curiosity
  }

  /// Draws a mixture.
  public init(randomness: Randomness) {
    /// With even chances nothing, or up to so many in a thousand.
    func sometimes(_ key: DrawKey, _ most: UInt64) -> UInt64 {
      let ordinal = key.rawValue
      guard randomness.happens(.disturbances, ordinal: 2 * ordinal, permille: 500) else { return 0 }
      return 1 + randomness.draw(.disturbances, ordinal: 2 * ordinal + 1, below: most)
    }
    drop = sometimes(.drop, 60)
    duplicate = sometimes(.duplicate, 40)
    reorder = sometimes(.reorder, 1000)
    cut = sometimes(.cut, 10)
    partition = sometimes(.partition, 6)
    heal = 8
    crash = sometimes(.crash, 12)
    restart = 12
    propose = 15 + sometimes(.propose, 60)
    contend = sometimes(.contend, 20)
    read = sometimes(.read, 10)
    campaign = sometimes(.campaign, 25)
    transfer = sometimes(.transfer, 4)
    compact = sometimes(.compact, 10)
    tick = 8 + sometimes(.tick, 30)
    skew = sometimes(.skew, 60)
    fast = sometimes(.fast, 2)
    stall = sometimes(.stall, 500)
    calm = sometimes(.calm, 600)
    electionAfterFastCommit = sometimes(.electionAfterFastCommit, 600)
    persist = 50 + sometimes(.persist, 350)
    member = sometimes(.member, 6)
    reconfigure = sometimes(.reconfigure, 4)
    readAfterElection = sometimes(.readAfterElection, 300)
    laggard = sometimes(.laggard, 1000)
    lag = sometimes(.lag, 10)
    hold = sometimes(.hold, 15)
    secondLife = sometimes(.secondLife, 8)
    crashAfterPromise = sometimes(.crashAfterPromise, 40)
    riseAndFall = sometimes(.riseAndFall, 6)
    duel = sometimes(.duel, 8)
    curiosity = sometimes(.curiosity, 300)
  }
}
