import Raft
import Runs
import Simulation

/// One of the clusters in a race, together with a client that retries proposals. The client behaves the same way in every cluster.
///
/// The run's journal records only inputs, so a retry counts as a new request and is not deduplicated. A new leader may still commit an
/// attempt that seemed lost, and the value then commits twice.
struct RaceLane: Sendable {
  /// A proposal and the client's attempts to commit it.
  struct Submission: Sendable {
    /// The sequence number of the user action that made this proposal. It identifies the proposal in both clusters.
    let action: Int
    let input: Input
    let node: NodeID
    /// The term of the latest leader when the client first submitted the proposal.
    let firstTerm: Term
    let firstLeader: NodeID?
    /// The position of each attempt in `lane.proposals`. Never empty.
    var attempts: [Int]
    var client: WaitingClient
    /// The event of the original run that made the proposal. Nil if it was made in the race.
    var originalEvent: Int?
    var isRetriedIfLost: Bool = true
    /// Whether a leader was elected before the answer.
    var sawElection: Bool = false
    var sawProposerDown: Bool = false
    /// Whether a tick found its node without a leader that can reach a quorum.
    var sawOutage: Bool = false
  }

  /// With pre-vote, a node that is cut off from the leader waits in vain.
  private static let electionTimeoutsMax: Int = 10

  private var lane: Lane<Run>
  /// The proposals, oldest first.
  private(set) var submissions: [Submission] = []
  /// The positions of the submissions that have no answer yet.
  private var unanswered: [Int] = []
  /// The last change to the history of requests that `unanswered` reflects.
  private var notedChange: Int?
  /// For each of `lane.proposals`, its position in the cluster's history of requests.
  private var recordPositions: [Int] = []
  /// The requests that their node dropped at once. They took neither track.
  private var dropped: Set<RequestID> = []
  /// What was sent before the first proposal, such as the election. Nil until that proposal.
  private var openingTraffic: RaceTraffic?
  /// The position in `submissions` of the first proposal that the client should retry now.
  private var dueRetry: Int?

  init(settings: ClusterSettings, lossPermille: Int) {
    lane = Lane(Run(settings: settings), lossPermille: lossPermille)
  }

  mutating func hurry() { lane.backend.isHurrying = true }

  var run: Run { lane.backend }
  var time: UInt64 { cluster.time }
  private var cluster: Cluster { _read { yield lane.backend.cluster } }

  var traffic: RaceTraffic {
    let opening = openingTraffic ?? allTraffic
    return RaceTraffic(
      messageCount: allTraffic.messageCount - opening.messageCount, byteCount: allTraffic.byteCount - opening.byteCount,
      lostCount: allTraffic.lostCount - opening.lostCount)
  }

  private var allTraffic: RaceTraffic {
    RaceTraffic(messageCount: lane.meter.messageCount, byteCount: lane.meter.byteCount, lostCount: lane.lostCount)
  }

  /// The time of the next retry, delivery or tick, in microseconds.
  var nextDue: UInt64 { dueRetry == nil ? cluster.nextDue : cluster.time }

  /// Whether no message is in flight, the cluster can make no more progress and the client has nothing to retry.
  var isIdle: Bool {
    cluster.isNetworkQuiet && (cluster.isSettled || !cluster.isQuorumAlive)
      && !unanswered.contains { mayRetry(submissions[$0]) && submissions[$0].client.needsRetry(in: cluster) }
  }

  /// Whether a client waits at a node that cannot reach the leader, but whose timeout may still bring another.
  var awaitsElection: Bool {
    guard let leader = cluster.leader else { return false }
    let patience = Self.electionTimeoutsMax * cluster.settings.electionTicks
    return unanswered.contains { position in
      let submission = submissions[position]
      guard submission.client.ticksSinceAttempt < patience, let node = cluster.node(submission.node) else { return false }
      return !cluster.isConnected(node.id, leader) && cluster.reachesQuorum(node)
    }
  }

  /// Applies the next retry, delivery, message loss or tick.
  mutating func playForward() {
    if let position = dueRetry {
      retry(position)
      return
    }
    let input = lane.backend.withCluster { $0.nextDueInput }
    lane.play(input)
    updateSubmissions(afterTick: input == .tick(nil))
  }

  /// Applies the events that are due by a time, and returns their number.
  @discardableResult
  mutating func play(until time: UInt64) -> Int {
    var count = 0
    while isDue(by: time) {
      playForward()
      count += 1
    }
    return count
  }

  /// It is mutating because reading ``nextDue`` would copy the cluster.
  private mutating func isDue(by time: UInt64) -> Bool {
    let hasRetry = dueRetry != nil
    return lane.backend.withCluster { hasRetry ? $0.time : $0.nextDue } <= time
  }

  /// Repeats an input of the original run. Where that dropped a message, the messages on the same link are lost.
  mutating func transfer(_ original: RaceInput, action: Int, retries: Bool) {
    switch original.input {
    case .drop:
      let lost = cluster.network.messages.filter { $0.link == original.link && !$0.isHeartbeat }
      for item in lost { apply(.drop(item.number), action: action) }
    case .transfer, .member, .joint, .leaveJoint: if cluster.leader != nil { apply(original.input, action: action) }
    default:
      apply(original.input, action: action)
      guard submissions.last?.action == action else { return }
      submissions[submissions.count - 1].originalEvent = original.event
      submissions[submissions.count - 1].isRetriedIfLost = retries
      // The proposal may be lost already.
      notedChange = nil
    }
  }

  /// An idle lane's clock stands at its last event. Without this, what a repair frees would arrive before that repair.
  mutating func prepare(for input: Input, at time: UInt64) {
    switch input {
    case .heal, .reconnect, .unblock:
      guard cluster.time < time else { return }
      for item in cluster.network.messages where item.dueAt < time && cluster.network.status(of: item) == .cutOff {
        _ = lane.apply(.delay(item.number, microseconds: time - item.dueAt))
      }
    default: break
    }
  }

  /// Applies a user's input. If it is a proposal, the client retries it until it commits.
  mutating func apply(_ input: Input, action: Int) {
    let trafficBefore = allTraffic
    if let attempt = submit(input) {
      openingTraffic = openingTraffic ?? trafficBefore
      let request: RequestID = lane.proposals[attempt].request
      let submission = Submission(
        action: action, input: input, node: request.client, firstTerm: cluster.leaderTermLast, firstLeader: cluster.leader,
        attempts: [attempt], client: WaitingClient(proposing: request, in: cluster))
      unanswered.append(submissions.count)
      submissions.append(submission)
    }
    updateSubmissions(afterTick: input == .tick(nil))
  }

  /// Applies an input and, if it is a proposal, returns its position in `lane.proposals`.
  private mutating func submit(_ input: Input) -> Int? {
    let attempt: Int = lane.proposals.count
    let record = lane.apply(input)
    guard lane.proposals.count > attempt else { return nil }
    recordPositions.append(cluster.requestHistory.records.count - 1)
    for case .denied in record.facts { dropped.insert(lane.proposals[attempt].request) }
    return attempt
  }

  private mutating func updateSubmissions(afterTick: Bool) {
    dueRetry = nil
    if unanswered.isEmpty { return }
    let cluster = cluster
    let term = cluster.leaderTermLast
    for position in unanswered {
      if afterTick { submissions[position].client.tick() }
      if afterTick && !cluster.hasWorkingLeader(for: submissions[position].node) { submissions[position].sawOutage = true }
      if term != submissions[position].firstTerm { submissions[position].sawElection = true }
      if cluster.running(submissions[position].node) == nil { submissions[position].sawProposerDown = true }
    }
    if cluster.requestHistory.lastChange != notedChange { forgetAnswered(in: cluster.requestHistory) }
    dueRetry = unanswered.first { submissions[$0].client.isRetryDue(in: cluster) && mayRetry(submissions[$0]) }
  }

  private mutating func forgetAnswered(in history: RequestHistory) {
    notedChange = history.lastChange
    let records = history.records
    unanswered = unanswered.filter { position in
      let record = recordPositions[decisiveAttempt(of: submissions[position])]
      guard records.indices.contains(record) else { return true }
      let isGivenUp = !submissions[position].isRetriedIfLost && records[record].loss != nil
      return records[record].answer == nil && !isGivenUp
    }
  }
}

// MARK: Retries

extension RaceLane {
  private func mayRetry(_ submission: Submission) -> Bool { submission.isRetriedIfLost && committedAttempt(of: submission) == nil }

  private mutating func retry(_ position: Int) {
    var submission: Submission = submissions[position]
    let attempt: Int? = submit(submission.input)
    if let attempt { submission.attempts.append(attempt) }
    submission.client.noteAttempt(attempt.map { lane.proposals[$0].request }, in: cluster)
    submissions[position] = submission
    updateSubmissions(afterTick: false)
  }
}

// MARK: Results

extension RaceLane {
  func firstAttempt(of submission: Submission) -> ProposalMeter.Proposal { lane.proposals[submission.attempts[0]] }

  /// The attempt that committed first.
  private func committedAttempt(of submission: Submission) -> Int? {
    func commitEvent(of attempt: Int) -> Int { record(ofAttempt: attempt)?.commit?.event ?? .max }
    let committed = submission.attempts.filter { record(ofAttempt: $0)?.commit != nil }
    return committed.min { commitEvent(of: $0) < commitEvent(of: $1) }
  }

  /// The attempt that committed, or the latest one if none did.
  private func decisiveAttempt(of submission: Submission) -> Int {
    if submission.attempts.count == 1 { return submission.attempts[0] }
    return committedAttempt(of: submission) ?? submission.attempts[submission.attempts.count - 1]
  }

  private func record(ofAttempt attempt: Int) -> RequestRecord? {
    let records = cluster.requestHistory.records
    return records.indices.contains(recordPositions[attempt]) ? records[recordPositions[attempt]] : nil
  }

  /// Returns the result of the decisive attempt. Times are measured from the first attempt.
  func result(of submission: Submission) -> ProposalResult {
    let first: ProposalMeter.Proposal = firstAttempt(of: submission)
    let attempt: ProposalMeter.Proposal = lane.proposals[decisiveAttempt(of: submission)]
    let request = record(ofAttempt: decisiveAttempt(of: submission))
    var result: ProposalResult = attempt.result
    if !dropped.contains(attempt.request) { result.fallBacks = request?.fallBacks ?? [] }
    // The outcome and the client's wait come from the same record as in the Results pane.
    result.committedByEvent = request?.commit?.event
    result.index = request?.commit == nil ? nil : request?.index
    result.track = result.index.flatMap(cluster.commits.track)
    result.answeredByEvent = request?.answer?.event
    result.microsecondsAtProposer = request?.answer.map { $0.time - first.proposedAt }
    if attempt.request == first.request { return result }
    let waited: UInt64 = attempt.proposedAt - first.proposedAt
    result.proposedByEvent = first.result.proposedByEvent
    result.microseconds = attempt.result.microseconds.map { $0 + waited }
    result.microsecondsEverywhere = attempt.result.microsecondsEverywhere.map { $0 + waited }
    result.delaysToCommit = nil
    result.delaysAtProposer = nil
    result.delaysEverywhere = nil
    return result
  }

  /// - Parameter elapsed: The race's time since the proposal.
  func progress(of submission: Submission, _ outcome: ProposalResult, elapsed: UInt64) -> RaceProgress {
    let request = record(ofAttempt: decisiveAttempt(of: submission))
    let hasTimer = request?.answer?.path.hasTimer == true
    let counted = hasTimer || submission.attempts.count > 1 || !outcome.isAnswered ? nil : request
    let isLost = !submission.isRetriedIfLost && request?.loss != nil
    let wait: RaceWait? = isLost ? nil : wait(of: submission, outcome, hasTimer: hasTimer)
    return RaceProgress(
      attempt: lane.proposals[decisiveAttempt(of: submission)].request, isAnswered: outcome.isAnswered,
      committedAfter: counted?.commit?.path.count, answeredAfter: counted?.answer?.path.count,
      microseconds: outcome.microsecondsAtProposer ?? elapsed,
      microsecondsAtLeader: outcome.microseconds, retryCount: submission.attempts.count - 1, wait: wait,
      isWaiting: !outcome.isAnswered && isOngoing(wait, at: submission.node), isLost: isLost, leader: submission.firstLeader)
  }

  private func isOngoing(_ wait: RaceWait?, at proposer: NodeID) -> Bool {
    switch wait {
    case .link: true
    case .election: cluster.leader == nil
    case .restart: cluster.running(proposer) == nil
    case .retry, .quorum, nil: false
    }
  }

  /// A leader that has crashed may have sent the news of the commit first.
  private func needsLeader(_ submission: Submission, _ result: ProposalResult) -> Bool {
    guard !result.isAnswered, cluster.leader == nil else { return false }
    guard let index = result.index else { return true }
    return !cluster.network.messages.contains { item in
      item.message.to == submission.node && max(item.message.commit, item.message.fastCommit) >= index
    }
  }

  private func wait(of submission: Submission, _ result: ProposalResult, hasTimer: Bool) -> RaceWait? {
    if submission.sawProposerDown { return .restart }
    let wasRepaired = hasTimer && record(ofAttempt: submission.attempts[0])?.hasRegainedQuorum == true
    if wasRepaired && !needsLeader(submission, result) { return .quorum }
    if submission.sawElection || needsLeader(submission, result) {
      let isCutOff: Bool =
        cluster.leader.flatMap(cluster.running).map {
          cluster.network.isCut(Link(from: submission.node, to: $0.replica.id)) && !submission.client.isAppended(at: $0)
        } == true
      return isCutOff && !result.isAnswered ? .link : .election
    }
    if submission.sawOutage && (hasTimer || submission.attempts.count > 1) { return .quorum }
    if submission.attempts.count > 1 { return .retry }
    // Backing off and waiting for votes are inherent costs of the fast track. Don't report them as a `RaceWait`, because that would exclude
    // the proposal from the race's score.
    if result.fallBacks.contains(where: { $0.isOwnCost }) { return nil }
    return hasTimer ? .retry : nil
  }
}

extension FallBack {
  fileprivate var isOwnCost: Bool {
    switch cause {
    case .lostIndex, .moved, .splitVote, .decidedAlone, .decidedWhileClosed: true
    default: false
    }
  }
}

extension Cluster {
  fileprivate func hasWorkingLeader(for client: NodeID) -> Bool {
    guard let leader = reachableLeader(of: client).flatMap({ node($0.replica.id) }) else { return false }
    return reachesQuorum(leader)
  }
}
