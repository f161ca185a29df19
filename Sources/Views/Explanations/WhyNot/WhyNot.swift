import Raft
import Runs
import Simulation

/// Why something has not happened yet, and what would make it happen. All of its text is rendered from ``Claim`` values.
package struct WhyNot: Hashable, Sendable {
  /// The delivery of a message, or the completion of writes on a slow disk.
  package struct Step: Hashable, Sendable {
    /// The message to deliver. Nil if the step completes disk writes instead.
    package var message: MessageNumber?
    package var kind: MessageKind?
    /// The link that the message travels on. For a write, the link from the writing node to the node that is waiting for the write.
    package var link: Link
    /// The node that receives the reply to this step, if the step delivers that reply too. Otherwise nil.
    package var answerTo: NodeID?
    /// The number of queued writes to complete. Zero if the step delivers a message.
    package var writeCount: Int = 0
    /// Whether every message that the step triggers is delivered too, recursively.
    package var includesCascade: Bool = false
    /// Whether the step delivers every message in flight and all the messages that those trigger.
    package var isEverything: Bool = false
    /// The contents of the write, if the step completes exactly one.
    var write: StorageWrite?
    /// How many writes the receiver must complete before it can send its reply.
    var receiverWriteCount: Int = 0
    /// Whether the message is already in flight. False if the message will not be sent until the ``WhyNot/opening`` inputs are applied.
    var isSent: Bool = true
  }

  /// A solution: a sequence of steps that reaches the goal, none of which can be left out. It is empty if the ``WhyNot/opening`` inputs are
  /// enough.
  package struct Solution: Hashable, Sendable {
    package var steps: [Step]
    var result: GoalOutcome

    /// Describes the result of taking the steps, such as `‘x’ commits at index 2 on the fast track`.
    package var outcome: String { result.text }

    package func text(using names: MessageNames) -> String {
      steps.isEmpty ? outcome : steps.map { $0.text(using: names) }.joined(separator: ", then ") + ": " + outcome
    }
  }

  /// What happens if the user just lets time pass, with all messages delivered between one tick and the next.
  package struct Wait: Hashable, Sendable {
    package var ticks: Int
    var result: GoalOutcome

    package var outcome: String { result.text }
    /// Whether waiting is enough to reach the goal. False if a different value commits instead of the expected one.
    package var isEnough: Bool { result.replaced == nil }
  }

  /// A condition that is not met yet, usually a quorum that has to be reached.
  package struct Need: Hashable, Sendable {
    /// What is being counted, such as `fast votes for ‘x’`.
    package var what: String
    /// The nodes counted so far.
    package var nodes: [NodeID] = []
    package var needed: Int = 1
    package var text: String
  }

  /// The reason why one node has not been counted toward the quorum yet.
  package struct Obstacle: Hashable, Sendable {
    package var node: NodeID
    package var text: String
    /// Whether ``text`` starts with a verb whose subject is the node.
    var startsWithVerb: Bool
    /// Whether the row starts with the node's answer to a vote request, which several nodes may have in common.
    var isBallot: Bool

    /// The text with the node's name in front.
    package var sentence: String { "\(nodeName(node))\(startsWithVerb ? "" : ":") \(text)" }
  }

  package var subject: GoalSubject
  /// For a question about a commit, the entry that is expected to commit. Nil if any value will do.
  package var expected: Entry?
  package var hasHappened: Bool
  /// Whether the goal is impossible, no matter which messages are delivered or how much time passes. ``headline`` says why.
  package var isImpossible: Bool
  /// The conclusion, followed by its main causes.
  package var headline: String
  /// The first sentence of ``headline``.
  package var conclusion: String
  /// Its other sentences.
  package let mainCauses: [String]
  /// The inputs to apply before any of the solutions in ``ways``, such as starting a campaign.
  package var opening: [Input]
  package var needs: [Need]
  package var obstacles: [Obstacle]
  /// The solutions, shortest first. Among solutions of equal length, those with older messages come first.
  package var ways: [Solution]
  /// What happens if the user just lets time pass. Nil if ``ways`` has a solution, or if a few election timeouts change nothing.
  package var wait: Wait?
  /// False if the search for solutions ran out of budget before it had tried every combination of steps.
  package var isComplete: Bool
  package var rule: Rule?
  /// The best way forward. Nil if the goal is reached or impossible, or if the search found none.
  package var advice: Advice?
  /// What waiting would achieve, or that nothing helps. Nil if only ``advice`` helps.
  package var outlook: String?
  /// For a question about a commit, whether each entry at the index can still be lost.
  package var fates: [String]
  /// Everything that the answer asserts.
  package var statements: [Statement]
  var claims: [Claim]
  var remedy: Remedy?

  /// The number of ticks after which the goal is reached without intervention, or nil if waiting is not enough.
  package var ticks: Int? { wait.flatMap { $0.isEnough ? $0.ticks : nil } }
}

extension WhyNot {
  init(_ findings: Findings, _ wording: Wording, in run: Run) {
    let search: SearchResult = findings.search
    subject = findings.goal.subject
    expected = findings.goal.expected
    hasHappened = findings.status == .happened
    isImpossible = findings.status == .impossible
    opening = search.opening
    ways = search.ways
    wait = search.wait
    remedy = search.remedy
    isComplete = search.isComplete
    rule = findings.rule
    headline = wording.sentences(findings.summary) + "."
    mainCauses = wording.sentenceList(findings.summary).dropFirst().map { $0 + "." }
    conclusion = wording.sentences(Array(findings.summary.prefix(1))) + "."
    needs = findings.needs.map { Need($0, text: wording.sentences([$0])) }
    obstacles = findings.rows.sorted { $0.key < $1.key }.map { node, claims in
      let row: (text: String, startsWithVerb: Bool) = wording.row(claims, of: node)
      return Obstacle(node: node, text: row.text, startsWithVerb: row.startsWithVerb, isBallot: claims.first?.predicted.isBallot == true)
    }
    fates = findings.fates.map { wording.sentences([$0]) + "." }
    claims = findings.stateClaims
    if findings.status == .pending {
      claims += search.claims(about: findings.goal)
      advice = Advice(search, goal: findings.goal, in: run)
      if let wait = search.ways.isEmpty ? search.wait : search.sufficientWait {
        outlook = wording.sentences([.wait(goal: findings.goal, wait: wait)]) + "."
      } else if advice == nil {
        outlook = search.isComplete ? "The search found no commands that would help." : "The search gave up before it found a way forward."
      }
    }
    claims += findings.fates
    statements = claims.map { $0.flatStatement.saying(wording.sentences([$0])) }
  }

  /// Delivering messages by hand is an alternative to waiting, and may end differently.
  package var adviceVerb: String { outlook != nil && !ways.isEmpty ? "Or run" : "Run" }

  /// The needs and the obstacles as sentences. Nodes that would respond alike share one.
  package var details: [String] {
    var groups: [(nodes: [NodeID], first: Obstacle)] = []
    for obstacle in obstacles {
      if obstacle.isBallot, let position = groups.firstIndex(where: { $0.first.text == obstacle.text }) {
        groups[position].nodes.append(obstacle.node)
      } else {
        groups.append(([obstacle.node], obstacle))
      }
    }
    return needs.map { $0.text }
      + groups.map { $0.nodes.count == 1 ? $0.first.sentence : "Each of \(nodeNames($0.nodes)) \($0.first.text)" }
  }

  /// The whole answer as plain text.
  package var lines: [String] {
    let wayForward = [outlook, advice?.text(openingWith: adviceVerb)].compactMap { $0 }
    let citation = rule.map { [$0.citation] } ?? []
    return [[headline], details.map { "  " + $0 }, wayForward, fates, citation].flatMap { $0 }
  }
}

extension WhyNot.Need {
  fileprivate init(_ claim: Claim, text: String) {
    switch claim {
    case .count(_, let count), .after(_, .count(_, let count)):
      self.init(what: count.title, nodes: count.counted, needed: count.needed, text: text)
    case .undecided(_, _, let voted, let needed): self.init(what: "votes", nodes: voted, needed: needed, text: text)
    case .direct(_, _, .count(let track, let count)):
      self.init(what: "\(track.reply)s at the proposer", nodes: count.agreeing, needed: count.incoming.needed, text: text)
    case .direct: self.init(what: "a direct commit", text: text)
    case .progress, .windowFull: self.init(what: "progress", text: text)
    case .needsSnapshot: self.init(what: "a snapshot", text: text)
    case .fastTrack, .fastQuorumLost: self.init(what: "the fast track", text: text)
    default: self.init(what: "an entry", text: text)
    }
  }
}

extension Claim {
  fileprivate var isBallot: Bool {
    switch self {
    case .wouldRespond(_, .grants, _), .wouldRespond(_, .refuses, _), .wouldRespondLater(_, .refuses(_, _, .logNotUpToDate, _, _)): true
    default: false
    }
  }

  /// A prediction is exported as the claim that it predicts, with the commands that lead there.
  fileprivate var flatStatement: Statement {
    if case .after(let inputs, let inner) = self {
      inner.statement.adding("after", .text(commands(inputs, isExported: true)))
    } else {
      statement
    }
  }
}
