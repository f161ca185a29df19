import Raft
import RaftSession
import RaftSimulation

/// Turns facts into sentences. It looks up values by the names that the core's records give them, in what the simulation has learnt.
package struct Explainer: Sendable {
  let values: ValueRegistry
  let commits: CommitHistory
  /// How the cluster was set up: without the fast track nothing is said of it.
  let settings: ClusterSettings
  /// What disks did.
  let diskFaults: [DiskFault]
  /// What happened in the event that is told of. A line is often told by what else there was.
  private(set) var happened: [Fact] = []
  /// The number of that event.
  private(set) var eventNumber = Int.max
  /// What was so around that event.
  private(set) var circumstances = Circumstances()

  package init(_ cluster: Cluster) {
    values = cluster.values
    commits = cluster.commits
    settings = cluster.settings
    diskFaults = cluster.diskFaults
  }

  /// The same for one event.
  func telling(_ record: EventRecord) -> Explainer {
    var explainer = self
    (explainer.happened, explainer.eventNumber, explainer.circumstances) = (record.facts, record.number, record.circumstances)
    return explainer
  }

  /// The lines of an event: the input, then what it set off.
  package func lines(of record: EventRecord) -> [EventLine] {
    var sentences = telling(record).located().map(\.sentence)
    if record.facts.isEmpty { sentences.append(sentence(for: record.input)) }
    sentences += record.violations.map { sentence(for: $0) }
    return sentences.enumerated().map { part, sentence in
      EventLine(
        event: record.number, part: part, node: sentence.node, text: sentence.text, kind: sentence.kind, rule: sentence.rule)
    }
  }

  /// An input that leaves no fact is told in the words of its verb.
  private func sentence(for input: Input) -> Sentence {
    let command = Command(for: input)
    return Sentence(nil, "\(command): \(command.verb.help)")
  }

  /// One sentence a fact of the event that is told of, with the facts that it tells; facts that belong together share one.
  func located() -> [(sentence: Sentence, facts: Range<Int>)] {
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
    case .applied(let node, let first, _):
      let run = appliedRun(from: position, in: facts)
      let last = first + LogIndex(run.count) - 1
      return (Sentence(node, "applies \(indexes(first, last)): \(run.joined(separator: ", "))"), run.count)
    case .decision(let node, .slotFilled(let index, let content, _, let lastLeaderTerm, let term)):
      let isVoted = voteFollows(position, in: facts, node: node, index: index)
      return (slotFilled(node, index, content, lastLeaderTerm, term, isVoted: isVoted), isVoted ? 2 : 1)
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
      guard case .decision(_, .slotFilled(let index, let content, _, let lastLeaderTerm, let term)) = facts[position + 1] else {
        return (nil, 1)
      }
      let isVoted = voteFollows(position + 1, in: facts, node: node, index: index)
      let sentence = slotFilled(node, index, content, lastLeaderTerm, term, isVoted: isVoted, before)
      return (sentence, isVoted ? 3 : 2)
    case .was(let node, let before):
      guard position + 1 < facts.count, case .decision(node, let decision) = facts[position + 1] else { return (nil, 1) }
      return (sentence(for: decision, of: node, before), 2)
    case .decision(let node, let decision): return (sentence(for: decision, of: node), 1)
    default: return (sentence(for: facts[position]), 1)
    }
  }

  /// Whether the next fact says that the node drops something for want of a leader.
  private func isDenied(_ position: Int, in facts: [Fact]) -> Bool {
    if facts.indices.contains(position), case .denied(_, .noLeader) = facts[position] { true } else { false }
  }

  /// What a node applied in a row, in words.
  private func appliedRun(from position: Int, in facts: [Fact]) -> [String] {
    guard case .applied(let node, _, _) = facts[position] else { return [] }
    var words: [String] = []
    for fact in facts[position...] {
      guard case .applied(node, let index, let effect) = fact else { break }
      words.append(word(for: effect, at: index))
    }
    return words
  }

  private func word(for effect: Effect, at index: LogIndex) -> String {
    switch effect {
    // Where a safety rule is broken, what is applied here may not be what was committed first.
    case .none: commits[index].flatMap { $0.entry.data.isEmpty || $0.entry.kind.isConfChange ? $0.tag : nil } ?? "·"
    case .foreign: commits[index]?.tag ?? "·"
    case .recorded(let value): value.isEmpty ? "\"\"" : value
    case .stored(let pair): "\(pair.key)=\(pair.value)"
    case .duplicate(let request): "nothing (\(request) took effect before)"
    }
  }

  /// Where the log of the leader ends that made a node cut its own, as the fact before says.
  private func reach(ofLeaderBefore position: Int, in facts: [Fact]) -> LogIndex? {
    if position > 0, case .leaderReaches(_, let last) = facts[position - 1] { last } else { nil }
  }

  /// Whether a node fills a slot in the next fact.
  private func slotFollows(_ position: Int, in facts: [Fact]) -> Bool {
    if facts.indices.contains(position + 1), case .decision(_, .slotFilled) = facts[position + 1] { true } else { false }
  }

  /// Whether the node's vote for the slot is the next fact.
  private func voteFollows(_ position: Int, in facts: [Fact], node: NodeID, index: LogIndex) -> Bool {
    guard position + 1 < facts.count, case .decision(node, .fastVoteSent(_, _, index, index)) = facts[position + 1] else { return false }
    return true
  }
}

extension Explainer {
  /// The value behind a content identifier.
  func tag(_ content: ContentID) -> String {
    values.value(of: content)?.tag ?? content.description
  }

  /// The value behind a content identifier, as a sentence names it.
  func quoted(_ content: ContentID) -> String {
    values.value(of: content)?.quoted ?? "‘\(content)’"
  }

  /// The value of an entry that may have no content identifier, as a sentence names it.
  func quoted(_ content: ContentID, at position: EntryPosition) -> String {
    if !content.isNone { return quoted(content) }
    return (values.value(at: position) ?? commits[position.index]?.value)?.quoted ?? "an entry"
  }

  /// The values that a node commits in a range, few of them by name.
  func committedTags(_ first: LogIndex, _ last: LogIndex, by node: NodeID) -> String {
    guard first <= last else { return "" }
    if last - first >= 5 { return "\(committedTag(at: first, by: node)) … \(committedTag(at: last, by: node))" }
    return (first...last).map { committedTag(at: $0, by: node) }.joined(separator: ", ")
  }

  private func committedTag(at index: LogIndex, by node: NodeID) -> String {
    for case .committedOtherwise(node, index, let value) in happened { return value.tag }
    return commits[index]?.tag ?? "?"
  }

  /// Whether a node commits in a range what was committed there before, all of it on the fast track.
  func confirmsFastCommits(_ first: LogIndex, _ last: LogIndex, by node: NodeID) -> Bool {
    (first...last).allSatisfy { index in
      for case .committedOtherwise(node, index, _) in happened { return false }
      return commits[index]?.track == .fast
    }
  }
}
