import Raft
import Runs
import Simulation

/// Why something has not happened yet, and what would make it happen. All of its text is rendered from ``Claim`` values.
package struct WhyNot: Hashable, Sendable {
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
  package var needs: [Need]
  package var obstacles: [Obstacle]
  /// False if too many messages are in flight to look for a way forward.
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
  /// The number of ticks after which the goal is reached without intervention. Nil if that takes none, or waiting is not enough.
  package var ticks: Int?
}

extension WhyNot {
  init(_ findings: Findings, _ search: RemedySearch, _ wording: Wording, in run: Run) {
    subject = findings.goal.subject
    expected = findings.goal.expected
    hasHappened = findings.status == .happened
    isImpossible = findings.status == .impossible
    remedy = search.best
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
    // Waiting for another value to win is no advice.
    let isLosingWait: Bool = search.waiting?.outcome.replaced != nil && remedy?.outcome == search.waiting?.outcome
    if let remedy, !isLosingWait { advice = Advice(typing: remedy.inputs, goal: findings.goal, in: run) }
    if let (outcome, count) = search.waiting {
      let claim = Claim.wait(goal: findings.goal, outcome: outcome, ticks: count)
      claims.append(claim)
      outlook = wording.sentences([claim]) + "."
      ticks = outcome.replaced == nil && count > 0 ? count : nil
    } else if advice == nil && findings.status == .pending {
      outlook = isComplete ? "The search found no commands that would help." : "Too many messages are in flight to look ahead."
    }
    claims += findings.fates
    statements = claims.map { $0.statement.saying(wording.sentences([$0])) }
  }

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
    let citation = rule.map { [$0.citation] } ?? []
    return [[headline], details.map { "  " + $0 }, fates, [outlook, advice?.text].compactMap { $0 }, citation].flatMap { $0 }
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
    case .windowFull: self.init(what: "progress", text: text)
    case .needsSnapshot: self.init(what: "a snapshot", text: text)
    case .fastTrack, .fastQuorumLost: self.init(what: "the fast track", text: text)
    default: self.init(what: "an entry", text: text)
    }
  }
}

extension Claim {
  fileprivate var isBallot: Bool {
    switch self {
    case .wouldVote, .newerLog, .lease: true
    default: false
    }
  }
}
