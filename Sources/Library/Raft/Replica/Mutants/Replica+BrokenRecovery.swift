/// Mutants that violate the recovery rules (R9, R10).
extension Replica {
  /// Injects bugs for tests: a voter leaves out some of the entries that it must report to a candidate. A correct node gets `held` back.
  func mutated(hints held: [Entry], above index: LogIndex) -> [Entry] {
    if broken.contains(.nothingReported) { return [] }
    let held: [Entry] = broken.contains(.staleEntriesUnreported) ? slots.entries.filter { $0.index > index } : held
    if broken.contains(.hintsCutAtCommit) { return held.filter { $0.index > log.knownCommit } }
    if broken.contains(.hintsCutAtGap) {
      var next = index + 1
      return held.sorted { $0.index < $1.index }.prefix { entry in
        defer { next += 1 }
        return entry.index == next
      }
    }
    return held
  }

  /// Injects bugs for tests into a new leader's choice of the value to recover at `index`. A correct node gets `choice` back.
  func mutated(_ choice: RecoveryChoice?, at index: LogIndex, among entries: [Entry], grants: Int) -> RecoveryChoice? {
    if broken.isSound { return choice }
    var falsified: RecoveryChoice? = otherValue(than: choice, among: entries)
    if broken.contains(.ownSlotWins), let own: Entry = slots.entry(at: index) {
      falsified = RecoveryChoice(entry: own, supporters: 1, grants: grants, keepsMinority: !config.rules.boundsProposals)
    }
    if broken.contains(.minorityRecovered) { falsified?.keepsMinority = true }
    return falsified
  }

  /// Injects bugs for tests: where the most reported value lacks a majority, recovery stops, takes an empty entry, or takes another value.
  private func otherValue(than choice: RecoveryChoice?, among entries: [Entry]) -> RecoveryChoice? {
    guard var choice else { return nil }
    if broken.contains(.recoveryStopsWithoutMajority) && !choice.hasMajority { return nil }
    if broken.contains(.recoveryFillsWithoutMajority) && !choice.hasMajority {
      choice.entry = Entry()
      choice.supporters = 0
      return choice
    }
    let isMajorityOfAll: Bool = choice.supporters >= QuorumSize.classic(voters: tracker.voterNodes.count)
    guard broken.contains(.recoveryByMajorityOfAllVoters), !isMajorityOfAll else { return choice }
    let lowest: Entry = entries.reduce(entries[0]) { best, entry in
      (entry.content < best.content) != broken.highestWins(at: best.index) ? entry : best
    }
    choice.entry = lowest
    choice.supporters = entries.count { $0.content == lowest.content }
    return choice
  }

  /// Injects bugs for tests: appends a recovered entry with its old term or a new content ID. Returns whether it did, which a correct node
  /// never does.
  mutating func mutantAppends(recovered entry: Entry, _ leadership: inout Leadership) -> Bool {
    if broken.isSound { return false }
    var entry: Entry = entry
    if broken.contains(.recoveredKeepOldTerm) && entry.term > 0 {
      entry.insertedBy = .leader
      appendStamped([entry], tracedAs: .recover)
      return true
    }
    // The empty entry of the `recoveryFillsWithoutMajority` mutant has no ID yet.
    let needsName: Bool = entry.content.isNone || broken.contains(.recoveredRenamed)
    guard needsName, !entry.kind.isConfChange else { return false }
    entry.content = proposer.nextContent()
    appendUnlimited(entry, cause: nil, &leadership)
    return true
  }
}
