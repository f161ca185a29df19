import Raft
import Runs
import Simulation
import TextFormats

/// The parsed arguments of the `why` command, such as `41`, `41.2`, `not commit 3` or `not elect 2`.
package enum WhyQuestion: Hashable, Sendable {
  /// Asks why an event happened. `part` selects one of the event's lines, and nil selects all of them.
  case event(Int, part: Int?)
  /// Asks why something has not happened yet.
  case notYet(GoalSubject)

  package static let usage =
    "why [EVENT[.PART]|VALUE|NODE|index INDEX] | why not commit [INDEX] | why not elect [NODE] | why not read [NUMBER] | why not lag [NODE] | why not fast"

  /// Parses the arguments of `why`, which by default asks about the event at the cursor. For `why not`, the defaults are the lowest
  /// uncommitted index (`commit`), a node other than the leader (`elect`), the oldest read (`read`) and the node that lags most (`lag`).
  ///
  /// - Throws: ``CommandFailure`` if the words are not a valid question.
  package init(words: [String], in run: Run) throws(CommandFailure) {
    let first = words.first.map(Keyword.folded) ?? ""
    let isNode = words.count == 1 && first.hasPrefix("s") && Int(first.dropFirst()) != nil
    if first == "not" {
      self = .notYet(try Self.subject(Array(words.dropFirst()), in: run))
    } else if isNode {
      self = .notYet(try Self.subject(["elect"] + words, in: run))
    } else if first == "index" {
      self = .notYet(try Self.subject(["commit"] + words.dropFirst(), in: run))
    } else {
      self = try Self.event(words, in: run)
    }
  }

  private static func event(_ words: [String], in run: Run) throws(CommandFailure) -> WhyQuestion {
    guard let word = words.first else { return .event(run.cursor, part: nil) }
    let parts = word.split(separator: ".", omittingEmptySubsequences: false).map { Int($0) }
    if words.count == 1 && parts[0] == nil && parts.count == 1 {
      throw CommandFailure(.syntax, "there is no event or request named \"\(word)\"; expected \(usage)")
    }
    guard words.count == 1, parts.count <= 2, let event = parts[0], parts.allSatisfy({ $0 != nil }) else { throw mistake(words) }
    guard (1...max(run.eventCount, 1)).contains(event), run.eventCount > 0 else {
      throw CommandFailure(.impossible, "there is no event \(event); the run has \(counted(run.eventCount, "event"))")
    }
    let part = parts.count == 2 ? parts[1] : nil
    if let part, part >= run.lines(of: event).count { throw CommandFailure(.impossible, "event \(event) has no line \(event).\(part)") }
    return .event(event, part: part)
  }

  /// Parses the subject of `why not`: `commit 3`, `elect`, `lag S2`.
  package static func subject(_ words: [String], in run: Run) throws(CommandFailure) -> GoalSubject {
    guard let subject = words.first, words.count <= 2 else { throw mistake(["not"] + words) }
    let number = words.count == 2 ? Int(words[1].drop { $0 == "S" || $0 == "s" }) : nil
    if words.count == 2 && (number ?? 0) < 1 { throw mistake(["not"] + words) }
    switch Keyword.folded(subject) {
    case "commit": return .commit(index: number.map(LogIndex.init) ?? run.cluster.commits.lastIndex + 1, content: nil)
    case "elect": return .elect(try node(number, in: run) ?? run.cluster.nodes.first { $0.isAlive && $0.id != run.cluster.leader }?.id ?? 1)
    case "lag": return .lag(try node(number, in: run) ?? laggard(in: run.cluster))
    case "read":
      return .read(
        number ?? run.cluster.nodes.flatMap { $0.reads }.map { $0.number }.min() ?? run.cluster.readAnswers.last?.request.number ?? 1)
    case "fast" where number == nil: return .fastTrack
    default: throw mistake(["not"] + words, suggestion: Keyword.suggestion(for: subject, in: ["commit", "elect", "lag", "read"]))
    }
  }

  private static func node(_ number: Int?, in run: Run) throws(CommandFailure) -> NodeID? {
    guard let number else { return nil }
    guard let node = run.cluster.node(NodeID(number)) else {
      throw CommandFailure(.impossible, "there is no S\(number); the nodes are \(nodeNames(run.cluster.nodes.map { $0.id }))")
    }
    return node.id
  }

  /// The member with the lowest match index, or with a shorter log than that after a disk fault.
  private static func laggard(in cluster: Cluster) -> NodeID {
    let progress = cluster.leader.flatMap { cluster.running($0)?.replica.tracker.progress }
    let rest = cluster.nodes.map { $0.id }.filter { $0 != cluster.leader }
    let members = rest.filter { !cluster.isRemoved($0) }
    let others = members.isEmpty ? rest : members
    func reach(_ id: NodeID) -> LogIndex { progress?[id].map { min($0.match, cluster.node(id)?.lastLogIndex ?? 0) } ?? .max }
    return others.min { reach($0) < reach($1) } ?? 1
  }

  private static func mistake(_ words: [String], suggestion: String? = nil) -> CommandFailure {
    let hint: String = suggestion.map { "did you mean \"\($0)\"?" } ?? "expected \(usage)"
    return CommandFailure(.syntax, "\"why \(words.joined(separator: " "))\" is not a valid question; \(hint)")
  }
}

package enum WhyAnswer: Hashable, Sendable {
  /// One explanation for each requested line of the event, in order.
  case reasons([Why])
  case missing(WhyNot)

  package var lines: [String] {
    switch self {
    case .reasons(let whys): whys.flatMap { $0.lines }
    case .missing(let answer): answer.lines
    }
  }
}

extension Run {
  /// Answers a question about an event of the current branch, or about the state at the cursor.
  package func answer(_ question: WhyQuestion) -> WhyAnswer {
    switch question {
    case .event(let event, let part):
      .reasons((part.map { [$0] } ?? lines(of: event).map { $0.part }).compactMap { explainWhy(event: event, part: $0) })
    case .notYet(let subject): .missing(whyNot(subject))
    }
  }
}
