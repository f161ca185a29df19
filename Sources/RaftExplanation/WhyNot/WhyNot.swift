import Raft
import RaftSimulation

/// Why something has not happened yet, and what would make it happen. All of its text is rendered from ``Claim`` values.
public struct WhyNot: Hashable, Sendable {
  public enum Subject: Hashable, Sendable {
    /// An index commits: with this value, or with any value if `content` is nil.
    case commit(index: LogIndex, content: ContentID?)
    case elect(NodeID)
    /// The fast track opens.
    case fastTrack
    /// The read with this number is answered.
    case read(Int)
    /// A node catches up with the leader.
    case lag(NodeID)
  }

  /// The delivery of a message, or the completion of writes on a slow disk.
  public struct Step: Hashable, Sendable {
    /// Nil for writes.
    public var message: MessageNumber?
    public var kind: MessageKind?
    /// For writes, the link from the writing node to the node that waits for it.
    public var link: Link
    /// Set if the reply to this node has to be delivered too.
    public var answerTo: NodeID?
    /// How many queued writes complete. Zero for messages.
    public var writeCount: Int = 0
    /// Whether every message that the step triggers is delivered too, recursively.
    public var isFollowed: Bool = false
    /// Whether the step delivers everything in flight and all that follows from it.
    public var isEverything: Bool = false
    /// What is written, if it is a single write.
    var write: StorageWrite?
    /// How many writes the receiver must complete before its reply leaves.
    var receiverWriteCount: Int = 0
    /// False if the message will only be sent by ``WhyNot/opening``.
    var isSent: Bool = true
  }

  /// A minimal set of steps: in this order they are enough, and none can be left out. It is empty if ``WhyNot/opening`` is enough.
  public struct Way: Hashable, Sendable {
    public var steps: [Step]
    var result: Outcome

    /// What happens then: `‘x’ commits at index 2 on the fast track`.
    public var outcome: String { result.text }
    public var text: String { steps.isEmpty ? outcome : steps.map(\.text).joined(separator: " + ") + ": " + outcome }
  }

  /// What happens if all clocks tick and every message arrives between two ticks.
  public struct Wait: Hashable, Sendable {
    public var ticks: Int
    var result: Outcome
    var hasSlowDisks: Bool

    public var outcome: String { result.text }
    /// False if another value commits instead of the expected one.
    public var isEnough: Bool { result.replaced == nil }
    public var condition: String { "every deliverable message arrives" + (hasSlowDisks ? " and working disks keep up" : "") }
  }

  /// A count that has to be reached, or another condition.
  public struct Need: Hashable, Sendable {
    /// What is counted: `fast votes for ‘x’`.
    public var what: String
    /// The nodes counted so far.
    public var nodes: [NodeID] = []
    public var needed: Int = 1
    public var text: String

    /// How many are missing.
    public var short: Int { max(0, needed - nodes.count) }
  }

  /// The row of a node that does not count yet.
  public struct Obstacle: Hashable, Sendable {
    public var node: NodeID
    public var text: String
  }

  public var subject: Subject
  /// The entry that a question about an index refers to. Nil if any value will do.
  public var expected: Entry?
  public var hasHappened: Bool
  /// Whether no delivery and no amount of waiting can make it happen. ``headline`` says why.
  public var isOutOfQuestion: Bool
  /// The conclusion, followed by its main causes.
  public var headline: String
  /// What the user has to do before any of the ways applies, such as starting a campaign.
  public var opening: [Input]
  public var needs: [Need]
  public var obstacles: [Obstacle]
  /// The smallest sets first, and among those the oldest messages first.
  public var ways: [Way]
  /// Only set if there is no way. Nil if a few election timeouts change nothing.
  public var wait: Wait?
  /// False if the search ran out of budget before it had tried every set.
  public var isComplete: Bool
  public var rule: Rule?
  /// What to show instead of the ways if there are none: what waiting does, and what would unblock it.
  public var noWay: String
  /// Everything that the answer asserts.
  public var statements: [Statement]
  var claims: [Claim]
  var remedy: Remedy?

  /// After how many ticks it happens by itself.
  public var ticks: Int? { wait.flatMap { $0.isEnough ? $0.ticks : nil } }
}

extension WhyNot {
  init(_ findings: Findings, _ wording: Wording) {
    let search: SearchResult = findings.search
    (subject, expected) = (findings.goal.subject, findings.goal.expected)
    (hasHappened, isOutOfQuestion) = (findings.status == .happened, findings.status == .impossible)
    (opening, ways, wait, remedy, isComplete) = (search.opening, search.ways, search.wait, search.remedy, search.isComplete)
    rule = findings.rule
    headline = wording.sentences(findings.summary) + "."
    needs = findings.needs.map { Need($0, text: wording.sentences([$0])) }
    obstacles = findings.rows.sorted { $0.key < $1.key }.map { Obstacle(node: $0.key, text: wording.row($0.value, of: $0.key)) }
    let outlook: [Claim] = findings.status == .pending ? search.claims(about: findings.goal) : []
    noWay = outlook.isEmpty || !search.ways.isEmpty ? "No way forward was found." : wording.sentences(outlook) + "."
    claims = findings.stateClaims + outlook
    statements = claims.map { Statement($0, text: wording.sentences([$0])) }
  }

  /// The heading above ``wayTexts``.
  public var waysTitle: String {
    if ways.first?.steps.isEmpty == true { return "Running \(commands(opening)) is enough:" }
    let title: String? = choice.map { count, groups in
      (count == groups.count ? "one from each line is" : "any \(count) of these \(groups.count) are") + " enough, and \(ways[0].outcome):"
    }
    return (Wording.after(opening) + (title ?? (ways.count == 1 ? "this is enough:" : "any one of these is enough:"))).asSentence
  }

  /// One line for each way. If the ways amount to "any n of these steps", one line for each group of interchangeable steps.
  public var wayTexts: [String] { choice.map { $0.groups.map { $0.map(\.text).joined(separator: ", or ") } } ?? ways.map(\.text) }

  /// Set if the ways are exactly the sets of `count` steps that take at most one step from each group, and all end alike.
  private var choice: (count: Int, groups: [[Step]])? {
    guard ways.count > 2, let size = ways.first?.steps.count, size > 1,
      ways.allSatisfy({ $0.steps.count == size && $0.result == ways[0].result })
    else { return nil }
    var groups: [[Step]] = []
    var known: Set<Step> = []
    for step in ways.flatMap(\.steps) where known.insert(step).inserted {
      let partners: Set<Step> = Set(ways.filter { $0.steps.contains(step) }.flatMap(\.steps))
      if let position = groups.firstIndex(where: partners.isDisjoint) { groups[position].append(step) } else { groups.append([step]) }
    }
    // The number of sets of each size that take at most one step from each group.
    var counts: [Int] = [1] + Array(repeating: 0, count: size)
    for group in groups {
      for size in (1...size).reversed() { counts[size] += counts[size - 1] * group.count }
    }
    return counts[size] == ways.count ? (size, groups) : nil
  }

  /// The whole answer as plain text.
  public var lines: [String] {
    var lines: [String] = [headline] + needs.map { "  \($0.text)" } + obstacles.map { "  \(nodeName($0.node)): \($0.text)" }
    if !hasHappened && !isOutOfQuestion { lines += ways.isEmpty ? [noWay] : [waysTitle] + wayTexts.map { "  \($0)" } }
    if !isComplete { lines.append("There are too many messages to try every combination.") }
    if let rule { lines.append(rule.citation) }
    return lines
  }
}

extension WhyNot.Need {
  fileprivate init(_ claim: Claim, text: String) {
    switch claim {
    case .count(_, let count), .after(_, .count(_, let count)):
      self.init(what: count.title, nodes: count.counted, needed: count.needed, text: text)
    case .undecided(_, _, let voted, let needed): self.init(what: "votes", nodes: voted, needed: needed, text: text)
    case .progress, .windowFull: self.init(what: "progress", text: text)
    case .needsSnapshot: self.init(what: "a snapshot", text: text)
    case .fastTrack, .fastQuorumLost: self.init(what: "the fast track", text: text)
    default: self.init(what: "an entry", text: text)
    }
  }
}

extension Statement {
  fileprivate init(_ claim: Claim, text: String) {
    guard case .after(let inputs, let inner) = claim else {
      self.init(reflecting: claim, text: text)
      return
    }
    self.init(reflecting: inner, text: text)
    fields["after"] = .text(commands(inputs))
  }
}
