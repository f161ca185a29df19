import Raft

@testable import RaftServer

/// What Raft does with a leader's or a candidate's messages. It compares only terms, and leaves the rest to the server's real rules.
extension ModelNode {
  private var conflictCheck: ConflictCheck {
    get throws {
      ConflictCheck(
        log: try directory.storage, terms: directory.terms, term: directory.term,
        softState: SoftState(leader: hearsLeader ? id : nil, role: isLeader ? .leader : .follower), storedCommit: directory.commit,
        commitTerm: directory.term, appliedIndex: directory.commit)
    }
  }

  private var awaitedVoters: Set<NodeID> { directory.voters.subtracting([id]) }

  func grantsVote(to candidate: ModelNode) throws -> Bool {
    if hearsLeader { return false }
    let end = candidate.directory.end
    let term = max(candidate.directory.term, directory.term) + 1
    let request = Message(kind: .preVote, to: id, from: candidate.id, term: term, logTerm: end.term, index: end.index)
    if try startsOver(on: request) || directory.identity.forbidsVote(for: request) { return false }
    return end.isUpToDate(with: directory.end) && end.index >= directory.compactedIndex
  }

  /// Lets `leader` probe backwards, and send its entries or its snapshot.
  func catchUp(with leader: ModelNode) throws {
    for index in (0...min(directory.end.index, leader.directory.end.index)).reversed() {
      if index < leader.directory.compactedIndex { return try installSnapshot(of: leader) }
      let previous = leader.directory.position(at: index)
      var append = Message(kind: .append, to: id, from: leader.id, term: leader.directory.term, logTerm: previous.term, index: index)
      append.entries = Array(leader.directory.entries[Int(index)...])
      let descriptions = try leader.conflictCheck.descriptions(ofEntryAt: index, from: leader.id, to: id)
      if try (descriptions + [append]).contains(where: startsOver) { return }
      if index < directory.commit {
        let response = Message(kind: .appendResponse, to: leader.id, from: id, term: append.term, index: directory.commit)
        if try leader.conflictCheck.verdict(on: response) == .stepDown { leader.isLeader = false }
        return
      }
      if directory.position(at: index) == previous { return try accept(append.entries, from: leader) }
    }
  }

  private func startsOver(on message: Message) throws -> Bool {
    guard fixes.contains(.conflictsAreNoticed), case .startOver(let restart) = try conflictCheck.verdict(on: message) else { return false }
    if fixes.contains(.dataIsSetAside) { directory.record(.conflict(voters: awaitedVoters)) }
    directory.truncate(to: 0)
    directory.replaceFiles()
    directory.term = restart.term
    directory.identity.startOver(at: restart.position)
    isLeader = false
    return true
  }

  private func accept(_ entries: [Entry], from leader: ModelNode) throws {
    let new = Array(entries.drop { $0.index <= directory.end.index && directory.position(at: $0.index) == $0.position })
    guard let first = new.first else { return }
    if try directory.storage.losesData(by: StorageWrite(entries: new)) { setLogAside(for: leader, coverage: .committedEntries) }
    copyEntries(after: first.index - 1, from: leader)
  }

  private func installSnapshot(of leader: ModelNode) throws {
    let end = leader.directory.end
    var offer = Message(kind: .snapshot, to: id, from: leader.id, term: leader.directory.term)
    offer.snapshot = Snapshot(index: end.index, term: end.term)
    if try startsOver(on: offer) { return }
    var header = ClusterInfo()
    header.terms = leader.directory.terms
    let check = SnapshotCheck(
      log: try directory.storage, appliedIndex: directory.commit, ownTerms: directory.terms, snapshot: end,
      leadersTerms: ClusterInfo(decoding: header.encoded).terms)
    let coverage = fixes.contains(.snapshotsAreCompared) ? try check.coverage() : .committedEntries
    if directory.end.term > 1 { setLogAside(for: leader, coverage: coverage) }
    directory.replaceFiles()
    copyEntries(after: leader.directory.entries.starts(with: directory.entries) ? directory.end.index : 0, from: leader)
  }

  private func setLogAside(for leader: ModelNode, coverage: Coverage) {
    guard fixes.contains(.dataIsSetAside) else { return }
    let voters = fixes.contains(.copiesAwaitEveryVoter) ? awaitedVoters : [leader.id]
    let oldest = fixes.contains(.everyLeaderGetsCopy) ? nil : directory.setAside.oldestFirst.first?.leader
    let replacer = oldest ?? SetAsideCopy.Leader(term: leader.directory.term, id: leader.id)
    directory.record(.replacement(by: replacer, voters: voters, coverage: coverage))
  }

  private func copyEntries(after index: LogIndex, from leader: ModelNode) {
    if index < directory.end.index { directory.truncate(to: index) }
    for (entry, stored) in zip(leader.directory.log, leader.directory.entries).dropFirst(Int(index)) { apply(entry, term: stored.term) }
  }
}
