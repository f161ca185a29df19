/// Tells how proposals end, from what a node hands out.
///
/// ```swift
/// let number = follower.follow(try node.propose(payload), payload: payload)
/// // …
/// for (number, outcome) in follower.outcomes(in: ready) { answer(number, outcome) }
/// ```
///
/// What was passed on to the leader is told by its payload alone. Give each payload an identity of its own, such as a client and a number, as
/// the state machine needs it anyway to notice what comes twice (rule L2).
public struct ProposalFollower: Sendable {
  private struct Appended {
    var number: UInt64
    var term: Term
    var content: ContentID
  }

  private var fast: [ContentID: UInt64] = [:]
  /// Several at an index where this node has led, was deposed, and leads again: any of them may still be committed there.
  private var appended: [LogIndex: [Appended]] = [:]
  private var forwarded: [[UInt8]: [UInt64]] = [:]
  /// The number of the last proposal.
  private var count: UInt64 = 0
  /// What is known already, and was not asked for yet.
  private var known: [(UInt64, ProposalOutcome)] = []

  /// Nothing is followed at first.
  public init() {}

  /// Begins to follow a proposal.
  ///
  /// - Returns: a number for it, one higher each time.
  public mutating func follow(_ receipt: ProposalReceipt, payload: [UInt8]) -> UInt64 {
    count += 1
    switch receipt {
    case .fast(let content): fast[content] = count
    case .appended(let index, let term, let content):
      appended[index, default: []].append(Appended(number: count, term: term, content: content))
    // Leaders' own entries are empty too.
    case .forwarded where payload.isEmpty: known.append((count, .unknown))
    case .forwarded: forwarded[payload, default: []].append(count)
    case .replaced: known.append((count, .lost))
    }
    return count
  }

  /// The proposals whose outcome this ready tells, by their numbers, in the order in which they were made.
  public mutating func outcomes(in ready: Ready) -> [(UInt64, ProposalOutcome)] {
    var outcomes: [(UInt64, ProposalOutcome)] = []
    swap(&outcomes, &known)
    for outcome in ready.fastOutcomes {
      switch outcome {
      case .committed(let content, let index): end(content, .committed(index), &outcomes)
      case .unknown(let content, _): end(content, .unknown, &outcomes)
      case .reproposed: break
      }
    }
    if let snapshot = ready.snapshot { hide(through: snapshot.index, &outcomes) }
    if !appended.isEmpty || !forwarded.isEmpty {
      for position in ready.committedEntries.indices { compare(ready.committedEntries[position], &outcomes) }
    }
    return outcomes.count > 1 ? outcomes.sorted { $0.0 < $1.0 } : outcomes
  }

  /// Follows a proposal no further.
  public mutating func forget(_ number: UInt64) {
    fast = fast.filter { $0.value != number }
    appended = appended.mapValues { $0.filter { $0.number != number } }.filter { !$0.value.isEmpty }
    forwarded = forwarded.mapValues { $0.filter { $0 != number } }.filter { !$0.value.isEmpty }
    known.removeAll { $0.0 == number }
  }

  private mutating func end(_ content: ContentID, _ outcome: ProposalOutcome, _ outcomes: inout [(UInt64, ProposalOutcome)]) {
    if let number = fast.removeValue(forKey: content) { outcomes.append((number, outcome)) }
  }

  /// A snapshot does not say which entries led to its state.
  private mutating func hide(through index: LogIndex, _ outcomes: inout [(UInt64, ProposalOutcome)]) {
    for (place, entries) in appended where place <= index {
      outcomes += entries.map { ($0.number, .unknown) }
      appended[place] = nil
    }
    for numbers in forwarded.values { outcomes += numbers.map { ($0, .unknown) } }
    forwarded = [:]
  }

  private mutating func compare(_ entry: Entry, _ outcomes: inout [(UInt64, ProposalOutcome)]) {
    if let own = appended.removeValue(forKey: entry.index) {
      outcomes += own.map { own in
        // A new leader gives an entry its own term; the name stays (rule R10).
        let isSame = own.content.isNone ? entry.term == own.term : entry.content == own.content
        return (own.number, isSame ? .committed(entry.index) : .lost)
      }
    }
    if !forwarded.isEmpty, var numbers = forwarded.removeValue(forKey: entry.data) {
      outcomes.append((numbers.removeFirst(), .committed(entry.index)))
      if !numbers.isEmpty { forwarded[entry.data] = numbers }
    }
  }
}
