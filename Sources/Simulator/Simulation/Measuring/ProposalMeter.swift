import Raft
import RaftCoding

/// Measures what `compare`, the race's charts and the timed trials report: traffic, and the time until the leader, the proposer and every
/// node know of a commit. Their clusters need no records of requests, which are slow. A race takes its outcomes from those records instead.
package struct ProposalMeter: Sendable {
  /// A proposal and its result so far.
  package struct Proposal: Hashable, Sendable {
    package let request: RequestID
    package let tag: String
    package let proposedAt: UInt64
    package fileprivate(set) var result: ProposalResult
  }

  /// The proposals, oldest first.
  package private(set) var proposals: [Proposal] = []
  /// The records of the requests at the end, if the cluster kept any.
  package var requests: [RequestRecord] = []
  /// The number of messages sent, excluding heartbeats.
  package private(set) var messageCount = 0
  /// The total size of the messages sent, excluding heartbeats.
  package private(set) var byteCount = 0
  /// The number of values that a busy leader has proposed since the traffic counts were reset. They are not among ``proposals``.
  package internal(set) var loadCount: Int = 0
  /// The number of proposals that their own nodes have applied.
  package private(set) var appliedCount: Int = 0
  private var notedCommits = 0
  /// The positions of the committed proposals whose results can still change.
  private var spreading: [Int] = []
  private var liveNodes: [NodeID] = []
  private var lastSeen: MessageNumber = 0

  /// Records new proposals.
  private mutating func noteProposals(_ cluster: Cluster) {
    guard cluster.requests.count > proposals.count else { return }
    for request in cluster.requests.dropFirst(proposals.count) {
      let result = ProposalResult(proposedByEvent: cluster.eventCount)
      proposals.append(Proposal(request: request.id, tag: request.value.tag, proposedAt: cluster.time, result: result))
    }
  }

  /// Records the effects of the last event.
  mutating func note(_ cluster: Cluster) {
    noteProposals(cluster)
    countSent(cluster)
    while notedCommits < cluster.commits.records.count {
      noteCommit(cluster.commits.records[notedCommits], at: cluster.time)
      notedCommits += 1
    }
    noteKnowledge(cluster)
  }

  /// Resets the message and byte counts.
  mutating func forgetTraffic() {
    messageCount = 0
    byteCount = 0
    loadCount = 0
  }

  private mutating func countSent(_ cluster: Cluster) {
    let network = cluster.network
    guard network.sentCount > lastSeen else { return }
    let messages = network.messages
    for position in messages.indices where messages[position].number > lastSeen && !messages[position].isHeartbeat {
      messageCount += 1
      byteCount += messages[position].message.wireByteCount
    }
    lastSeen = network.sentCount
  }

  private mutating func noteCommit(_ record: CommitRecord, at time: UInt64) {
    guard let position = proposals.lastIndex(where: { $0.request == record.request }), !proposals[position].result.isCommitted else {
      return
    }
    spreading.append(position)
    proposals[position].result.index = record.index
    proposals[position].result.track = record.track
    proposals[position].result.committedByEvent = record.event
    proposals[position].result.delaysToCommit = record.delaysAtLeader
    if !record.isDirect { proposals[position].result.microseconds = time - proposals[position].proposedAt }
  }

  /// Records which nodes have learned of each commit.
  private mutating func noteKnowledge(_ cluster: Cluster) {
    if !cluster.hasRunningNodes(liveNodes) {
      // "Everywhere" now means other nodes.
      liveNodes = cluster.nodes.filter { $0.isAlive }.map { $0.id }
      spreading = proposals.indices.filter { proposals[$0].result.isCommitted }
    }
    if spreading.isEmpty { return }
    let known = cluster.commitKnownToAll
    let knownToLeader = cluster.leader.map(cluster.observedCommit) ?? 0
    for position in spreading {
      var result = proposals[position].result
      guard let index = result.index, result.delaysEverywhere == nil || result.microsecondsUntilApplied == nil else { continue }
      let proposer = proposals[position].request.client
      let elapsed = cluster.time - proposals[position].proposedAt
      if result.microseconds == nil && knownToLeader >= index {
        result.microseconds = elapsed
        result.delaysToCommit = cluster.commits[index]?.delaysAtLeader
      }
      if !result.isAnswered, cluster.observedCommit(at: proposer) >= index {
        result.answeredByEvent = cluster.eventCount
        result.microsecondsAtProposer = elapsed
        result.delaysAtProposer = cluster.commits.delays(of: index, at: [proposer])
      }
      if result.microsecondsUntilApplied == nil, cluster.appliedIndex(at: proposer) >= index {
        result.microsecondsUntilApplied = elapsed
        appliedCount += 1
      }
      if known >= index && result.microsecondsEverywhere == nil { result.microsecondsEverywhere = elapsed }
      result.delaysEverywhere = result.delaysEverywhere ?? cluster.commits.delays(of: index, at: liveNodes)
      proposals[position].result = result
    }
    spreading = spreading.filter { position in
      let result = proposals[position].result
      return result.microsecondsUntilApplied == nil || result.microseconds == nil || known < result.index ?? 0
    }
  }
}
