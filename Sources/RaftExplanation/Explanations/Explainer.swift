import Raft
import RaftSession
import RaftSimulation

/// Turns the facts of an event into English. The core records content identifiers, so values are looked up in the simulation's registry.
package struct Explainer: Sendable {
  let values: ValueRegistry
  let commits: CommitHistory
  let settings: ClusterSettings
  let diskFaults: [DiskFault]
  /// The facts of the event being explained. A line often depends on the other facts of its event.
  private(set) var happened: [Fact] = []
  private(set) var eventNumber = Int.max
  private(set) var circumstances = Circumstances()

  /// The run that the events belong to, for the few lines that depend on the state before their event.
  private var run: Run?

  init(_ run: Run) {
    self.init(run.cluster)
    self.run = run
  }

  package init(_ cluster: Cluster) {
    values = cluster.values
    commits = cluster.commits
    settings = cluster.settings
    diskFaults = cluster.diskFaults
  }

  /// A copy that explains this event.
  func explaining(_ record: EventRecord) -> Explainer {
    var explainer = self
    (explainer.happened, explainer.eventNumber, explainer.circumstances) = (record.facts, record.number, record.circumstances)
    return explainer
  }

  /// The lines of an event: the input, then its effects.
  package func lines(of record: EventRecord) -> [EventLine] {
    var sentences = explaining(record).sentences().map(\.sentence)
    if record.facts.isEmpty { sentences.append(sentence(for: record.input)) }
    sentences += record.violations.map { sentence(for: $0) }
    return sentences.enumerated().map { part, sentence in
      EventLine(
        event: record.number, part: part, node: sentence.node, text: sentence.text, kind: sentence.kind, rule: sentence.rule)
    }
  }

  /// An input that produced no facts is described by the help text of its command.
  private func sentence(for input: Input) -> Sentence {
    let command = Command(for: input)
    return Sentence(nil, "\(command): \(command.verb.help)")
  }

  /// One sentence for each fact of the event, with the range of facts that it covers. Related facts share a sentence.
  func sentences() -> [(sentence: Sentence, facts: Range<Int>)] {
    var sentences: [(Sentence, Range<Int>)] = []
    var position = 0
    while position < happened.count {
      let (sentence, count) = sentence(at: position, in: happened)
      if var sentence {
        sentence.rule = cited(sentence.rule)
        sentences.append((sentence, position..<position + count))
      }
      position += count
    }
    return sentences
  }

  private func sentence(at position: Int, in facts: [Fact]) -> (Sentence?, Int) {
    switch facts[position] {
    case .applied(let node, _, _):
      let applied: [(index: LogIndex, name: String)] = appliedEntries(from: position, in: facts)
      return (Sentence(node, "applies \(valuesAt(applied))"), applied.count)
    case .decision(let node, .slotFilled(let index, let content, _, _, _)):
      let isVoted = voteFollows(position, in: facts, node: node, index: index)
      return (slotFilled(node, index, content, isVoted: isVoted), isVoted ? 2 : 1)
    case .decision(let node, .slotTaken(let index, let held, let proposed)):
      let isVoted = voteFollows(position, in: facts, node: node, index: index)
      return (slotTaken(node, index, held, proposed, isVoted: isVoted), isVoted ? 2 : 1)
    case .delivered(let item):
      guard position + 1 < facts.count, case .progressed(_, _, let from, let to) = facts[position + 1] else {
        return (sentence(for: facts[position]), 1)
      }
      var sentence = sentence(for: .delivered(item))
      sentence?.text += " (\(Self.words(from: from, to: to)))"
      return (sentence, 2)
    case .decision(let node, .entriesCut(let leader, let positions, let contents)):
      return (entriesCut(node, leader, positions, contents, through: reach(ofLeaderBefore: position, in: facts)), 1)
    case .decision(let node, .confChangeApplied(let state)):
      return (hasMembers(node, state, by: source(ofMembersAt: position, in: facts, of: node)), 1)
    case .decision(_, .classicProposed(nil, .noLeader)) where isDenied(position + 1, in: facts): return (nil, 1)
    case .was(let node, let before) where slotFollows(position, in: facts):
      guard case .decision(_, .slotFilled(let index, let content, _, _, _)) = facts[position + 1] else {
        return (nil, 1)
      }
      let isVoted = voteFollows(position + 1, in: facts, node: node, index: index)
      let sentence = slotFilled(node, index, content, isVoted: isVoted, before)
      return (sentence, isVoted ? 3 : 2)
    case .was(let node, let before):
      guard position + 1 < facts.count, case .decision(node, let decision) = facts[position + 1] else { return (nil, 1) }
      return (sentence(for: decision, of: node, before), 2)
    case .decision(let node, let decision): return (sentence(for: decision, of: node), 1)
    default: return (sentence(for: facts[position]), 1)
    }
  }

  /// Whether the fact at this position says that the node dropped a request because it has no leader.
  private func isDenied(_ position: Int, in facts: [Fact]) -> Bool {
    if facts.indices.contains(position), case .denied(_, .noLeader) = facts[position] { true } else { false }
  }

  /// The entries that a node applied in consecutive facts.
  private func appliedEntries(from position: Int, in facts: [Fact]) -> [(index: LogIndex, name: String)] {
    guard case .applied(let node, _, _) = facts[position] else { return [] }
    var entries: [(index: LogIndex, name: String)] = []
    for fact in facts[position...] {
      guard case .applied(node, let index, let effect) = fact else { break }
      entries.append((index, name(of: effect, at: index)))
    }
    return entries
  }

  private func name(of effect: Effect, at index: LogIndex) -> String {
    switch effect {
    // With a safety rule switched off, the node may apply something other than what was committed first.
    case .none: (commits[index].flatMap { $0.entry.kind.isConfChange ? $0.value : nil } ?? .noop).phrase
    case .foreign: commits[index]?.value.phrase ?? "an entry"
    case .recorded(let value): EntryValue.text(value).phrase
    case .stored(let pair): EntryValue.put(pair).phrase
    case .duplicate(let request): "nothing (\(request) is a duplicate)"
    }
  }

  /// The uncommitted entries that a node loses by restoring a snapshot, as a clause. Empty if there are none.
  func discarded(by snapshot: EntryPosition, at id: NodeID) -> String {
    guard var before = run else { return "" }
    before.seek(to: eventNumber - 1)
    guard let node = before.cluster.node(id) else { return "" }
    let covered: [Entry] = node.slotEntries.filter { $0.index <= snapshot.index }
    let lost: [Entry] = (node.logEntries(from: node.currentHardState.commit + 1) + covered).filter { entry in
      let isDemoted: Bool = happened.contains(.decision(id, .demoted(index: entry.index, content: entry.content, term: entry.term)))
      return !isDemoted && (entry.index > snapshot.index || before.cluster.commits[entry.index].map { $0.entry.data != entry.data } == true)
    }
    return lost.isEmpty ? "" : " and discards \(valuesAt(lost)), which it had not committed"
  }

  /// The end of the leader's log, which the fact before a truncation records.
  private func reach(ofLeaderBefore position: Int, in facts: [Fact]) -> LogIndex? {
    if position > 0, case .leaderReaches(_, let last) = facts[position - 1] { last } else { nil }
  }

  private func slotFollows(_ position: Int, in facts: [Fact]) -> Bool {
    if facts.indices.contains(position + 1), case .decision(_, .slotFilled) = facts[position + 1] { true } else { false }
  }

  private func voteFollows(_ position: Int, in facts: [Fact], node: NodeID, index: LogIndex) -> Bool {
    guard position + 1 < facts.count, case .decision(node, .fastVoteSent(_, _, index, index)) = facts[position + 1] else { return false }
    return true
  }
}

extension Explainer {
  /// The short form of a value.
  func tag(_ content: ContentID) -> String {
    values.value(of: content)?.tag ?? content.description
  }

  /// A value as a noun phrase.
  func quoted(_ content: ContentID) -> String {
    values.value(of: content)?.phrase ?? (content.isNone ? "an entry" : "‘\(content)’")
  }

  /// The same for an entry that may have no content identifier.
  func quoted(_ content: ContentID, at position: EntryPosition) -> String {
    if !content.isNone { return quoted(content) }
    return (values.value(at: position) ?? commits[position.index]?.value)?.phrase ?? "an entry"
  }

  /// The values that a node commits in a range, with their indexes.
  func committedValues(_ first: LogIndex, _ last: LogIndex, by node: NodeID) -> String {
    valuesAt(
      stride(from: first, through: last, by: 1).map { index in
        for case .committedOtherwise(node, index, let value) in happened { return (index, value.phrase) }
        return (index, commits[index]?.value.phrase ?? "an entry")
      })
  }

  /// Whether every index in the range was already committed on the fast track, with the same value.
  func confirmsFastCommits(_ first: LogIndex, _ last: LogIndex, by node: NodeID) -> Bool {
    (first...last).allSatisfy { index in
      for case .committedOtherwise(node, index, _) in happened { return false }
      return commits[index]?.track == .fast
    }
  }
}

extension Explainer {
  /// The line for a decision of the core.
  ///
  /// - Parameter before: the node's state before the decision, if known.
  func sentence(for decision: Decision, of node: NodeID, _ before: NodeStateSummary? = nil) -> Sentence {
    election(decision, of: node, before) ?? replication(decision, of: node) ?? fastTrack(decision, of: node, before) ?? leadership(
      decision, of: node)
      ?? membership(decision, of: node) ?? Sentence(node, "\(decision)")
  }
}
