import CAllocationCounter
import Raft
import Runs
import Simulation

/// A long simulated run in which to measure seeks.
struct JournalCase {
  let name: String
  /// The target number of events.
  let eventCount: Int
  /// The target log length.
  let entryCount: Int
  private(set) var run: Run
  private var proposalCount = 0
  private var thousand = 0
  /// State digests from the original run, at the events that will be seek targets.
  private var digests: [(event: Int, digest: UInt64)] = []
  /// The average CPU time per event in the original run.
  private(set) var forwardMicroseconds = 0.0
  /// The CPU time of each seek, in milliseconds.
  private(set) var jumps = Samples()
  /// The number of seeks that produced a different state from the original run.
  private(set) var wrongCount = 0

  init(name: String, eventCount: Int, entryCount: Int) {
    self.name = name
    self.eventCount = eventCount
    self.entryCount = entryCount
    run = Run(settings: ClusterSettings(nodeCount: 5, seed: 1, fastPath: true))
  }

  /// The number of committed entries.
  var logLength: Int { Int(run.cluster.commits.lastIndex) }

  /// Generates the run by playing scheduled events. Until the log is long enough, proposes a burst of entries whenever the network is
  /// idle. Occasionally crashes and restarts a node.
  mutating func play(jumpCount: Int) throws {
    let randomness = Randomness(seed: 5)
    // Choose each event as a seek target with a fixed probability. The run's length isn't known in advance: it may exceed `eventCount`.
    let permille = UInt64(min(1000, max(1, jumpCount * 1000 / eventCount)))
    digests = [(0, run.stateDigest())]
    var clock = 0.0
    try run.perform(line: "campaign 1")
    while run.cursor < eventCount || logLength < entryCount {
      let meter = Meter()
      applyNextInput()
      clock += Double(meter.nanoseconds) / 1000
      if randomness.happens(.target, ordinal: UInt64(run.cursor), permille: permille) { digests.append((run.cursor, run.stateDigest())) }
    }
    forwardMicroseconds = clock / Double(run.eventCount)
  }

  private mutating func applyNextInput() {
    if run.cursor / 1000 > thousand {
      thousand = run.cursor / 1000
      if thousand % 20 == 9 { run.apply(.crash(3, .now)) }
      if thousand % 20 == 10 { run.apply(.restart(3)) }
    }
    // Spread the proposals evenly over the run.
    let isDue = logLength < entryCount && logLength * eventCount <= run.cursor * entryCount
    guard isDue, run.cluster.network.messages.isEmpty, let leader = run.cluster.leader else {
      run.playForward()
      return
    }
    for _ in 0..<20 {
      proposalCount += 1
      // Propose mostly at the leader, which batches entries, and occasionally at a follower to use the fast track.
      let node = proposalCount % 20 == 0 ? NodeID(leader.value % 2 + 1) : leader
      run.apply(.put(node: node, key: "key\(proposalCount % 100)", value: "value\(proposalCount)"))
    }
  }

  /// Seeks to random events and compares each state with the original run.
  mutating func jump(count: Int) {
    let randomness = Randomness(seed: 6)
    for ordinal in 0..<count {
      let target = digests[Int(randomness.draw(.target, ordinal: UInt64(ordinal), below: UInt64(digests.count)))]
      let meter = Meter()
      run.seek(to: target.event)
      jumps.add(Double(meter.nanoseconds) / 1_000_000)
      if run.stateDigest() != target.digest { wrongCount += 1 }
    }
    run.seek(to: run.eventCount)
  }

  /// Creates a branch in the middle of the run and checks that the original is unaffected.
  ///
  /// - Returns: The number of failed checks (branch layout, original position and original state).
  mutating func branch() -> Int {
    run.seek(to: run.eventCount)
    let (end, digest) = (run.eventCount, run.stateDigest())
    run.seek(to: end / 2)
    run.apply(.crash(5, .now))
    for _ in 0..<1000 { run.playForward() }
    let isBranch = run.branches.count == 2 && run.branch == 1 && run.eventCount == end / 2 + 1001
    run.checkout(0)
    return (isBranch ? 0 : 1) + (run.cursor == end ? 0 : 1) + (run.stateDigest() == digest ? 0 : 1)
  }

  /// Measures memory use by deallocating the run. Returns one size for the final state and another for the journal and its checkpoints.
  mutating func measureMemory() -> (stateBytes: Int, journalBytes: Int) {
    let state = run.cluster
    let all = fastraft_bytes_in_use()
    run = Run(settings: ClusterSettings())
    let withoutJournal = fastraft_bytes_in_use()
    let bytes = withExtendedLifetime(state) { Int(all) - Int(withoutJournal) }
    return (Self.bytes(of: state), bytes)
  }

  private static func bytes(of state: consuming Cluster) -> Int {
    // Dropping the last reference frees the state.
    let before = fastraft_bytes_in_use()
    state = Cluster(settings: ClusterSettings())
    return Int(before) - Int(fastraft_bytes_in_use())
  }
}
