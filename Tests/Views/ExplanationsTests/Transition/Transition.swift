import Runs
import Simulation

@testable import Explanations
@testable import Raft

/// The cluster's states before and after an event, which are used to check claims about the event. The claims are derived from the event
/// record, so checking them against that record would prove nothing.
struct Transition {
  let run: Run
  let record: EventRecord
  let before: Cluster
  let after: Cluster

  /// The message that the event delivered, if any.
  var message: Message? { if case .deliver(let number) = record.input { before.network.message(number)?.message } else { nil } }

  var sent: [InFlightMessage] { after.network.messages.filter { $0.number > before.network.sentCount && $0.copyOf == nil } }

  func was(_ id: NodeID, _ test: (Replica) -> Bool) -> Bool { before.replica(of: id).map(test) ?? false }

  /// Tests the node's state after the event. Passes if the node crashed during the event, because no in-memory state is left to test.
  func now(_ id: NodeID, _ test: (Replica) -> Bool) -> Bool { after.replica(of: id).map(test) ?? (before.node(id)?.isAlive == true) }

  /// Returns true if `test` passes before the event, after it, or both. The node's intermediate states during the event can't be observed.
  func ever(_ id: NodeID, _ test: (Replica) -> Bool) -> Bool { was(id, test) || now(id, test) }

  func sends(_ id: NodeID, _ test: (Message) -> Bool) -> Bool {
    sent.contains { $0.sender == id && test($0.message) }
      || after.node(id)?.waitingWrites.flatMap { $0.responses }.contains(where: test) == true
      // A node holds its first fast votes back until its storage has shown that it keeps slots.
      || after.node(id)?.raft?.raw.slotCheck.heldVotes.contains(where: test) == true
      || after.node(id)?.isAlive == false
  }

  func holds(_ claim: EventClaim) -> Bool {
    switch claim {
    case .fact(let fact): return holds(fact)
    case .input(let input): return record.input == input && after.eventCount == before.eventCount + 1
    case .violation(let violation): return after.violations.contains(violation) && !before.violations.contains(violation)
    case .afterwards(let claim): return claim.holds(in: after)
    case .replaced(let node, let other, let term):
      return was(node) { $0.role == .leader && $0.term < term }
        && before.elections.elections.contains { if case .won = $0.outcome { $0.candidate == other && $0.term == term } else { false } }
    case .formerLeader(let node, let term): return message?.term == term && !was(node) { $0.role == .leader && $0.term == term }
    case .resetsTimer(let node): return message?.to == node && now(node) { $0.electionElapsed == 0 && $0.leader == message?.from }
    case .nonVoter(let node, let isLearner): return ever(node) { !$0.tracker.config.voters.contains(node) && $0.isLearner == isLearner }
    case .configured(let node, .founding): return before.node(node) == nil
    case .configured(let node, .disk): return before.node(node)?.isAlive == false
    case .configured(_, .snapshot): return message?.kind == .snapshot
    case .configured(let node, .change):
      let first: LogIndex = (before.replica(of: node)?.log.applied ?? 0) + 1
      return now(node) {
        stride(from: first, through: $0.log.applied, by: 1).contains { after.commits[$0]?.entry.kind.isConfChange == true }
      }
    case .sent(let node, let kind, let receivers):
      return Set(sent.filter { $0.sender == node && $0.message.kind == kind }.map { $0.message.to }).sorted() == receivers
    case .nothingSent: return sent.isEmpty
    case .proposalSent(let node, let index, let only):
      let proposals: [InFlightMessage] = sent.filter {
        $0.sender == node && $0.message.kind == .fastProposal && $0.message.entries.contains { $0.index == index }
      }
      let receivers: Set<NodeID> = Set(proposals.map { $0.message.to })
      return only.map { receivers == [$0] } ?? ever(node) { $0.tracker.progress.ids.allSatisfy { $0 == node || receivers.contains($0) } }
    case .voteNotSent(let node): return !sent.contains { $0.sender == node && $0.message.kind == .fastVote && !$0.message.reject }
    case .repeatedVote(let candidate, let voter): return message?.from == voter && was(candidate) { $0.campaignVote(of: voter) != nil }
    case .votesWithoutValue(let leader, let index, let count):
      let candidates = before.tally(at: index, of: leader)?.candidates ?? []
      let arriving = message.flatMap {
        $0.kind == .fastVote && $0.entries.contains { $0.index == index && $0.lacksPayload } ? $0.from : nil
      }
      return candidates.allSatisfy(\.entry.lacksPayload) && Set(candidates.flatMap(\.voters) + [arriving].compactMap { $0 }).count == count
    case .countsOwnEntries(let node, let index): return now(node) { $0.role != .leader || $0.tracker.progress.hasMatched(index, node) }
    case .countsOwnVote(let node): return now(node) { $0.role == .leader || $0.campaignVote(of: node) == true }
    case .lyingDisk(let node): return before.node(node)?.isDiskLying == true
    case .alreadyHad(let node, let last): return was(node) { $0.log.termOrZero(at: last) == message?.entries.last?.term }
    case .discarded(let node, let entries):
      return entries.allSatisfy { before.node(node)?.entry(at: $0.index) == $0 && after.node(node)?.entry(at: $0.index) != $0 }
        || after.node(node)?.isAlive == false
    case .alreadyCommitted(let index): return after.commits[index] != nil
    case .committedFastBefore(let first, let last): return (first...last).allSatisfy { after.commits[$0]?.track == .fast }
    case .appliedBefore(let node, let index): return before.node(node)?.application.appliedIndex ?? 0 >= index
    case .appliesNow(let node, let index): return after.node(node)?.application.appliedIndex ?? 0 >= index
    case .unwritten(let node, let last): return after.node(node).map { $0.disk.lastIndex() == last && last < $0.knownCommit } == true
    case .placed(let leader, let position, let content): return was(leader) { $0.log.entry(at: position.index)?.content == content }
    case .blocked(let leader, let index, let blocker): return now(leader) { $0.log.knownCommit < index && isBlocked($0, index, blocker) }
    case .reason(let node, let reason): return holds(reason, at: node)
    case .proposal(let node, let remark): return holds(remark, at: node)
    case .cause(let event, let fact, let number):
      guard event < record.number, let earlier = run.record(of: event) else { return false }
      guard let item = number.flatMap(before.network.message) else { return earlier.facts.contains(fact) }
      return record.facts.contains(fact) && earlier.context.sent.contains { $0.number == item.copyOf ?? item.number }
    case .guaranteed(let assumptions):
      // Check only that the assumptions hold. The guarantees that follow from them are verified by the safety checkers.
      return !after.settings.mutants.contains(where: assumptions.areBroken) && !after.diskFaults.contains(where: assumptions.areBroken)
        && (assumptions.disks != .all || after.violations.isEmpty)
    case .diskFault(let fault): return after.diskFaults.contains(fault) || after.node(fault.node)?.isDiskLying == true
    case .wouldStepDown(let leader, let reply):
      guard var raft = after.running(leader)?.raw, raft.replica.role == .leader, let item = after.network.message(reply) else {
        return false
      }
      return (try? raft.step(item.message)) != nil && raft.replica.role == .follower
    case .avoidable(let contrast): return !after.violations.isEmpty && contrast.holds(in: run, brokenAt: record.number)
    }
  }

  private func isBlocked(_ leader: Replica, _ index: LogIndex, _ blocker: CountedIndex.Blocker) -> Bool {
    switch blocker {
    case .undecided(let earlier): leader.log.lastIndex < earlier && earlier < index
    case .uncommitted(let earlier): leader.log.knownCommit < earlier && earlier < index
    case .handingOver(let successor): leader.transferee == successor && leader.log.lastIndex < index
    case .tailFull: leader.config.uncommittedEntriesSizeMax > 0 && leader.log.lastIndex + 1 == index
    case .closed(let closure): leader.fastTrackClosedReason == closure
    }
  }
}
