import Raft
import RandomSchedules
import Simulation

/// Writes at a steady rate through slow links that lose nothing, stalls some of them once, and checks that the waits return to normal.
package struct StallTrial: Sendable {
  private static let writesPerTick: UInt64 = 2
  private static let writeCounts: (before: Int, after: Int, judged: Int) = (8, 80, 8)
  private static let valueByteCount: Int = 2_000
  /// A longer stall would end in an election.
  private static let stallTicksMax: UInt64 = 6

  private enum Draw: UInt64 {
    case latency = 100
    case sync, writer, stall, links
  }

  private var settings: ClusterSettings
  private let randomness: Randomness

  /// - Parameter soaked: The settings of a random schedule. The trial takes their protocol, but has the usual timeouts and limits.
  package init(like soaked: ClusterSettings) {
    randomness = Randomness(seed: soaked.seed)
    settings = ClusterSettings(nodeCount: soaked.nodeCount, seed: soaked.seed, fastPath: soaked.fastPath)
    settings.options = soaked.options
    settings.mutants = soaked.mutants
    settings.preVote = soaked.preVote
    settings.checkQuorum = soaked.checkQuorum
    settings.yieldsUnderContention = soaked.yieldsUnderContention
    settings.hasSlowDisks = soaked.hasSlowDisks
    settings.recordsDecisions = false
    settings.latencyMicroseconds = 1_000 + draw(.latency, below: 20_000)
    settings.syncMicroseconds = draw(.sync, below: 3_000)
    // A value crosses each link once, unless the votes carry it too, and repeat it (rule L4). The busiest link is half full at most.
    let hasFullVotes: Bool = settings.fastPath && !settings.options[.votesByID]
    // A proposer that does not yield may lose each index to its own earlier value, and so send every value twice.
    let attemptCount: Int = settings.fastPath && !settings.yieldsUnderContention ? 2 : 1
    let copyCount = UInt64(attemptCount * (hasFullVotes ? 2 + settings.limits.fastVoteRepeatsMax : 1))
    settings.linkBytesPerSecond = 2 * copyCount * UInt64(Self.valueByteCount) * 1_000_000 / pause
  }

  /// The microseconds between two writes.
  private var pause: UInt64 { settings.tickMicroseconds / Self.writesPerTick }

  package func run() -> ScheduleFailure? {
    var lane = Lane(settings, mode: .custom)
    lane.finishNextHeartbeat()
    let writer = NodeID(2 + Int(draw(.writer, below: UInt64(settings.nodeCount - 1))))
    write(Self.writeCounts.before, at: writer, in: &lane)
    let stallMicroseconds: UInt64 = (1 + draw(.stall, below: Self.stallTicksMax)) * settings.tickMicroseconds
    lane.backend.stall(stalledLinks(writer: writer), for: stallMicroseconds)
    write(Self.writeCounts.after, at: writer, in: &lane)
    lane.awaitAnswers()
    if let violation: Violation = lane.cluster.violations.first { return .violation(violation) }
    let waits: [UInt64] = lane.proposals.map { $0.result.microsecondsUntilApplied ?? lane.cluster.time - $0.proposedAt }
    let usual: UInt64 = waits.prefix(Self.writeCounts.before).max() ?? 0
    let last: UInt64 = waits.suffix(Self.writeCounts.judged).max() ?? 0
    // The writer may have left the fast track, which at worst doubles its wait.
    let hasRecovered: Bool = last <= 2 * usual + pause
    return hasRecovered ? nil : .congested(milliseconds: last / 1000, usualMilliseconds: usual / 1000)
  }

  private func write(_ count: Int, at node: NodeID, in lane: inout Lane<Cluster>) {
    for _ in 0..<count {
      lane.propose(String(repeating: "x", count: Self.valueByteCount), at: node)
      lane.play(until: lane.cluster.time + pause)
    }
  }

  private func stalledLinks(writer: NodeID) -> [Link] {
    let nodes: [NodeID] = (1...settings.nodeCount).map { NodeID($0) }
    let all: [Link] = nodes.flatMap { from in nodes.map { Link(from: from, to: $0) } }
    let choices: [[Link]] = [
      [Link(from: writer, to: 1)], [Link(from: 1, to: writer)], all.filter { $0.from == writer }, all.filter { $0.from == 1 }, all,
    ]
    return choices[Int(draw(.links, below: UInt64(choices.count)))]
  }

  private func draw(_ subject: Draw, below bound: UInt64) -> UInt64 {
    randomness.draw(.limitedLinks, subject: subject.rawValue, ordinal: 0, below: bound)
  }
}
