/// What a node's settings amount to. They are resolved once, when the node starts.
struct Policies: Hashable, Sendable {
  /// What a proposer does when another value is committed at its proposal's index.
  enum LossResponse: Hashable, Sendable {
    /// It sends the payload to the leader as a classic proposal (rule E4).
    case handOver
    /// It proposes for another index at once. A follower tells only the leader, which puts rival proposals in order.
    case retryAtOnce
    /// It waits for a random number of ticks, and then proposes to every node for another index, as in the Fast Raft paper.
    case retryAfterBackoff
  }

  /// Whether the node may send its own proposals on the fast track.
  let proposesFast: Bool
  /// Whether the node proposes through the leader unless that offers to move the loser of a collision (rule E10.3).
  let needsMoveOffer: Bool
  let afterLoss: LossResponse
  /// The response to a loss if the proposal is not handed over.
  let retry: LossResponse
  /// Whether votes expire at the leader, and a handover may wait for a transfer or a full log (rule E7).
  let guardsProposalEndings: Bool
  /// Whether a proposer asks other nodes who won an index that one log has compacted (rule E7.3).
  let looksBeyondCompaction: Bool
  /// Whether an acknowledgement is merged with the previous one as soon as it is queued.
  let mergesAcknowledgementsEarly: Bool
  /// Whether vote requests wait for the pending writes (rule R18). With synchronous writes, every message does so anyway.
  let holdsVoteRequests: Bool
  /// Whether every request from an older term is refused, with the current term.
  let refusesOlderTerms: Bool
  /// Whether the node avoids the fast track while that answers its clients no sooner (rule E12).
  let stepsAside: Bool
  /// Whether the node sends a forwarded proposal again until the leader has appended it (rule E13 of release 0.13).
  let resendsForwards: Bool

  /// - Parameter config: A validated configuration.
  init(of config: Config) {
    let rules: ProtocolRules = config.rules
    let onlyLeaderProposes: Bool = config.disableProposalForwarding && !rules.legacy.proposesFastWithoutForwarding
    proposesFast = config.enableFastPath && !onlyLeaderProposes
    needsMoveOffer = rules.movesLosers && rules.avoidsDelays
    retry = rules.yieldsUnderContention || rules.avoidsStalls ? .retryAtOnce : .retryAfterBackoff
    afterLoss = rules.boundsProposals ? .handOver : retry
    guardsProposalEndings = rules.commitsDirectly && rules.boundsProposals
    looksBeyondCompaction = guardsProposalEndings && rules.avoidsStalls
    mergesAcknowledgementsEarly = rules.mergesMessages && !rules.legacy.mergesOnlyInReady
    holdsVoteRequests = config.asyncStorageWrites && !rules.legacy.etcd.sendsVoteRequestsBeforeDurable
    refusesOlderTerms = !rules.ignoresOlderTerms && !rules.legacy.ignoresOlderTerms
    stepsAside = rules.yieldsUnderContention && rules.commitsDirectly && !rules.legacy.neverStepsAside
    resendsForwards = config.enableFastPath && !rules.legacy.forwardsOnce && rules.legacy.resendsWholeBacklog
  }
}
