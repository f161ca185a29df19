import ClusterView
import Explanations
import Raft
import Runs
import Simulation
import TextFormats

/// Writes a page's readouts for any moment of its movement. They are about the election and the request that the page ends on.
package struct PageReadouts: Hashable, Sendable {
  private let readouts: [LessonReadout]
  private let highlights: Set<Highlight>
  private let queries: [LessonQuery]
  private let hasBoard: Bool
  /// Nil in an exercise, which follows the reader's latest election.
  private let electionTerm: Term?
  /// The event of the latest request from a client.
  private let requestEvent: Int?
  private let requestTime: UInt64
  /// What every quorum would keep: before the latest election if there is a leader, and otherwise where the page ends.
  private let forecast: [String]

  private static let microsecondsPerMillisecond: UInt64 = 1000

  /// - Parameter run: The lesson's run, with its cursor at the stop.
  init(_ readouts: [LessonReadout], of stop: LessonStop, in run: Run) {
    self.readouts = readouts
    highlights = stop.highlights
    queries = stop.queries
    hasBoard = stop.pictures.contains(.cluster) && stop.exercise == nil
    electionTerm = stop.exercise == nil ? run.cluster.elections.elections.last?.term : nil
    let event = (1..<stop.event + 1).last { run.input(of: $0)?.clientAction != nil }
    requestEvent = event
    requestTime = event.flatMap { run.record(of: $0)?.time } ?? 0
    forecast = readouts.contains(.forecast) ? Self.forecast(in: run) : []
  }

  private static func forecast(in run: Run) -> [String] {
    var past = run
    if run.cluster.leader != nil, let election = run.cluster.elections.elections.last { past.seek(to: election.event - 1) }
    return ElectionForecast(completing: past.cluster).tally
  }

  /// The lines at the run's cursor. A line is empty while there is nothing to say.
  package func lines(in run: Run) -> [String] {
    readouts.flatMap { (readout: LessonReadout) -> [String] in
      switch readout {
      case .forecast: forecast
      case .fields: PaperState.fields(of: pointedMessages(in: run.cluster).first?.message)
      default: [line(readout, in: run) ?? ""]
      }
    }
  }

  package var count: Int { readouts.reduce(0) { $0 + ($1 == .fields ? PaperState.fieldLineCount : 1) } }

  private func pointedMessages(in cluster: Cluster) -> [InFlightMessage] {
    cluster.network.messages.filter { highlights.contains(.message($0.number)) }
  }

  /// The first node that the page points at, or else the leader.
  private func subject(in cluster: Cluster) -> SimulatedNode? {
    cluster.nodes.first { highlights.contains(.node($0.id)) } ?? cluster.leaderNode
  }

  private func line(_ readout: LessonReadout, in run: Run) -> String? {
    let cluster = run.cluster
    switch readout {
    case .contents: return Self.contents(of: pointedMessages(in: cluster))
    case .disk: return subject(in: cluster).map { PaperState.disk(of: $0) }
    case .memory: return subject(in: cluster).map { PaperState.memory(of: $0) }
    case .replication: return subject(in: cluster).flatMap { PaperState.replication(to: $0.id, in: cluster) }
    case .reports: return reports(in: run)
    case .ballots: return ballots(in: Array(cluster.elections.elections))
    case .lease: return Self.lease(in: cluster)
    case .promises: return Self.promises(in: cluster)
    case .commits: return commitIndexes(in: run)
    case .elapsed: return request(in: run).map { _ in "Time since the request: \(Self.milliseconds(cluster.time - requestTime))" }
    case .delays: return request(in: run) == nil ? nil : delays(in: run)
    case .latency: return Self.latency(in: cluster)
    case .members: return Self.members(run.membership)
    case .quorums: return Self.quorums(run.membership, isFast: run.settings.fastPath)
    case .snapshots: return Self.snapshots(in: cluster)
    case .checks: return "Failed safety checks: " + Self.failedChecks(in: cluster)
    case .rules: return Self.list("Broken on purpose: ", run.settings.mutants.map { $0.title })
    case .forecast, .fields: return nil
    case .client: return request(in: run)?.clientAction.map { "A client " + $0 }
    }
  }

  /// Nil until the movement has reached the request.
  private func request(in run: Run) -> Input? {
    guard let requestEvent, requestEvent <= run.cursor else { return nil }
    return run.input(of: requestEvent)
  }

  private func delays(in run: Run) -> String? {
    guard run.newestProposalCommit != nil else { return nil }
    for case .cluster(.delaysAt(let selector)) in queries {
      guard let node = try? run.node(selector).id else { continue }
      return run.shownDelays(at: node).map { "Known to \(nodeName(node)) after \(Self.count($0, "message delay"))" }
    }
    let isEverywhere = queries.contains(.cluster(.delays(isEverywhere: true)))
    let outcome = isEverywhere ? "Known to all" : "Committed"
    return run.shownDelays(isEverywhere: isEverywhere).map { "\(outcome) after \(Self.count($0, "message delay"))" }
  }

  /// How many of the winner's voters report the value that the page cites.
  private func reports(in run: Run) -> String? {
    guard let election = run.cluster.elections.elections.last, election.term == electionTerm, !election.isRunning else { return nil }
    for case .reports(let index, let tag) in queries {
      guard let count = try? run.answer(.reports(index, tag)) else { continue }
      return "\(EntryValue.quoted(tag: tag)) is reported by \(count) of \(election.grants.count) voters"
    }
    return nil
  }

  /// The node whose commit indexes the page is about.
  private func committer(in run: Run) -> Replica? {
    var selector = NodeSelector.leader
    for case .cluster(.commitIndexes(let cited)) in queries { selector = cited }
    return (try? run.node(selector))?.raft?.replica
  }

  private func commitIndexes(in run: Run) -> String? {
    guard let node = committer(in: run) else { return nil }
    guard run.settings.fastPath else { return "\(nodeName(node.id))'s commit index: \(node.log.committed)" }
    return "\(nodeName(node.id))'s commit indexes: fast \(node.log.knownCommit), classic \(node.log.committed)"
  }

  /// The same as marks in that node's log.
  package func logMarks(in run: Run) -> [LogMark] {
    guard readouts.contains(.commits), let node = committer(in: run) else { return [] }
    let classic = node.log.committed
    guard run.settings.fastPath else { return [LogMark(node: node.id, index: classic, "commit")] }
    let fast = node.log.knownCommit
    if fast == classic { return [LogMark(node: node.id, index: fast, "both")] }
    return [LogMark(node: node.id, index: classic, "classic"), LogMark(node: node.id, index: fast, "fast")]
  }

  /// Describes the first message, and names all the senders of the same report.
  private static func contents(of messages: [InFlightMessage]) -> String? {
    guard let message = messages.first?.message else { return nil }
    switch message.kind {
    case .append: return "Preceding entry: index \(message.index), term \(message.logTerm)"
    case .vote, .preVote: return "\(nodeName(message.from))'s last entry: index \(message.index), term \(message.logTerm)"
    case .readIndexResponse: return "Read index: \(message.index)"
    case .voteResponse:
      func report(_ vote: Message) -> String { list("", vote.entries.map { EntryValue($0).quoted }) ?? "nothing" }
      let senders = messages.filter { $0.message.kind == .voteResponse && report($0.message) == report(message) }.map { $0.sender }
      return "Reported by \(nodeNames(Set(senders).sorted())): \(report(message))"
    default: return nil
    }
  }

  private func ballots(in history: [Election]) -> String? {
    let term = electionTerm ?? history.last?.term
    let elections = history.filter { $0.term == term }
    // The board has a row for each candidate that is still counting.
    if hasBoard && elections.contains(where: { $0.isRunning }) { return nil }
    var parts = elections.map { "for \(nodeName($0.candidate)): \(Self.names($0.grants))" }
    let refusals = elections.flatMap { $0.answers }.filter { !$0.isGrant }.map { $0.voter }
    if elections.count == 1 && !refusals.isEmpty { parts.append("against: \(Self.names(refusals))") }
    return Self.list("Votes ", parts, separator: "; ")
  }

  /// The lease of the oldest leader, which is the one that could serve a stale read.
  private static func lease(in cluster: Cluster) -> String? {
    let leaders = cluster.nodes.filter { $0.raft?.role == .leader }
    guard let leader = leaders.min(by: { $0.currentTerm < $1.currentTerm }) else { return nil }
    let ticks = cluster.leaseTicksLeft(at: leader.id)
    return nodeName(leader.id) + (ticks == 0 ? " has no lease" : "'s lease: \(count(ticks, "tick")) left")
  }

  private static func promises(in cluster: Cluster) -> String {
    let bound = cluster.nodes.compactMap { $0.raft?.replica }.filter { $0.role == .follower && $0.voteBlockingTicks > 0 }
    guard let ticks = bound.map({ $0.voteBlockingTicks }).min() else { return "The followers are free to vote" }
    return "\(nodeNames(bound.map { $0.id })) will not vote for \(count(ticks, "tick"))"
  }

  private static func latency(in cluster: Cluster) -> String? {
    guard let leader = cluster.leader else { return nil }
    let links = cluster.leaderLinks
    let parts = Set(links.map { cluster.latency(on: $0) }).sorted().map { latency in
      names(links.filter { cluster.latency(on: $0) == latency }.map { $0.to }) + ": " + milliseconds(latency)
    }
    return list("\(nodeName(leader)) to ", parts, separator: "; to ")
  }

  private static func members(_ members: MembershipView) -> String {
    if members.isJoint { return "Old: \(names(members.votersOutgoing)); new: \(names(members.voters))" }
    let learners = members.learners.isEmpty ? "" : "; learners: \(names(members.learners))"
    return "Voters: \(names(members.voters))" + learners
  }

  private static func quorums(_ members: MembershipView, isFast: Bool) -> String {
    let majority = "\(members.classicQuorum) of \(members.voters.count)"
    if members.isJoint { return "Needed: \(members.classicQuorumOutgoing) of \(members.votersOutgoing.count) old and \(majority) new" }
    return isFast
      ? "Quorums: classic \(majority), fast \(members.fastQuorum) of \(members.voters.count)" : "A majority is \(majority) voters"
  }

  private static func failedChecks(in cluster: Cluster) -> String {
    let names = Set(cluster.violations.map { $0.plainName }).sorted()
    return names.isEmpty ? "none" : names.joined(separator: "; ")
  }

  private static func snapshots(in cluster: Cluster) -> String? {
    let snapshots = cluster.nodes.map { $0.disk.snapshot() }.filter { $0.index > 0 }
    guard let newest = snapshots.max(by: { $0.index < $1.index }) else { return nil }
    return "Snapshot: index \(newest.index), term \(newest.term), voters \(names(newest.confState.voters))"
  }

  private static func list(_ heading: String, _ parts: [String], separator: String = ", ") -> String? {
    parts.isEmpty ? nil : heading + parts.joined(separator: separator)
  }

  private static func names(_ nodes: [NodeID]) -> String { list("", Set(nodes).sorted().map(nodeName), separator: " ") ?? "none" }

  private static func count(_ number: Int, _ unit: String) -> String { number == 1 ? "1 \(unit)" : "\(number) \(unit)s" }

  static func milliseconds(_ microseconds: UInt64) -> String { "\(microseconds / microsecondsPerMillisecond) ms" }
}

extension Cluster {
  var leaderLinks: [Link] {
    guard let leader else { return [] }
    return nodes.filter { $0.id != leader }.map { Link(from: leader, to: $0.id) }
  }

  func latency(on link: Link) -> UInt64 { network.ownLatencyMicroseconds(on: link) ?? settings.latencyMicroseconds }

  /// For how many ticks a leader that hears nothing more would still answer reads by itself. Trying that on a copy of the node covers both
  /// kinds of lease without repeating their rules.
  fileprivate func leaseTicksLeft(at leader: NodeID) -> Int {
    guard var node = running(leader)?.raw else { return 0 }
    // A leader checks its quorum once per election timeout, and the second check finds the silence.
    let ticksMax = 2 * settings.electionTicks
    for ticks in 0..<ticksMax {
      var reader = node
      _ = reader.readIndex(context: [0])
      if reader.ready().readStates.isEmpty { return ticks }
      node.tick()
    }
    return ticksMax
  }
}
