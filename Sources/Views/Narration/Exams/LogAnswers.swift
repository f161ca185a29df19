import Explanations
import Raft
import Runs
import Simulation
import StateSearch
import TextFormats

/// Answers the usual exam questions about given logs, a piece at a time: whether they are possible, who can win, and what is safe.
package struct LogAnswers: Sendable {
  package enum Verdict: Sendable {
    case possible(LogHistory)
    /// With the rule that forbids the logs, and the indexes of each node's entries that break it.
    case impossible(String, marks: [NodeID: [Int]])
    case noHistoryFound
  }

  /// How a node fares if it campaigns, and every other node answers.
  package struct Candidacy: Sendable {
    package let node: NodeID
    /// With its own vote.
    package let voters: [NodeID]
    package let canWin: Bool
  }

  private static let electionsPerPiece: Int = 40
  /// `R` has the other open indexes.
  private static let openIndexCountMax: Int = 2

  /// With the term that the history ends in, if the logs need a higher one than they show.
  package private(set) var settings: ClusterSettings
  /// Nil while the search goes on.
  package private(set) var verdict: Verdict?
  /// Empty if the logs are impossible.
  package private(set) var candidacies: [Candidacy] = []
  private var search: HistorySearch?
  /// Only with the fast track, where a winner recovers entries that it lacks.
  private var forecast: ElectionForecast?

  package init(_ settings: ClusterSettings) {
    self.settings = settings
    var unbounded = settings
    // Logs alone do not rule out later terms whose leaders left no entries, as in Figure 8 of the Raft paper.
    if settings.given.terms.isEmpty && settings.given.votes.isEmpty {
      unbounded.given.terms[1] = settings.given.highestTerm + UInt64(settings.nodeCount)
    }
    verdict = Self.objection(to: unbounded)
    guard verdict == nil else { return }
    search = HistorySearch(unbounded)
    let cluster = Cluster(settings: settings)
    if settings.fastPath { forecast = ElectionForecast(of: cluster) }
    let voters = (1...settings.nodeCount).map { NodeID($0) }
    for node in voters {
      let ballot = Ballot(candidate: node, supporters: voters.filter { $0 != node })
      guard let election = try? StagedElection(ballot, in: cluster) else { continue }
      candidacies.append(Candidacy(node: node, voters: voters.filter { !election.opponents.contains($0) }, canWin: election.isWon))
    }
  }

  private static func objection(to settings: ClusterSettings) -> Verdict? {
    var marks: [NodeID: [Int]] = [:]
    do throws(GivenState.Flaw) { try settings.given.check(in: settings) } catch {
      for case .log(let node) in error.parts { marks[node] = error.indexes }
      return .impossible(error.problem, marks: marks)
    }
    guard let warning = GivenWarning(settings) else { return nil }
    for (node, log) in settings.given.logs {
      marks[node] = log.entries.indices.filter { log.entries[$0].term == warning.term }.map { $0 + 1 }
    }
    return .impossible(warning.reason, marks: marks)
  }

  package var isComplete: Bool { verdict != nil && forecast?.isComplete != false }
  package var history: LogHistory? { if case .possible(let history)? = verdict { history } else { nil } }
  package var isImpossible: Bool { if case .impossible? = verdict { true } else { false } }
  package var progressText: String { "Searching for a history: \(counted(search?.planCount ?? 0, "plan")) tried" }

  package mutating func advance() {
    guard verdict == nil else {
      forecast?.advance(by: Self.electionsPerPiece)
      return
    }
    switch search?.advance() {
    case .found(let history)?:
      verdict = .possible(history)
      if history.lastTerm > settings.given.highestTerm { settings.given.terms[1] = history.lastTerm }
    case .notFound?: verdict = .noHistoryFound
    case nil: break
    }
  }

  /// The verdict, and then what qualifies it.
  package var possibility: (lead: String, detail: String) {
    switch verdict {
    case .possible(let history)?:
      var needs: [String] = []
      if history.lastTerm > settings.givenLogs.map({ $0.lastTerm }).max() ?? 0 {
        needs.append("The history that was found has a leader in term \(history.lastTerm), which leaves no entry.")
      }
      if history.sendsBeforeWriting {
        needs.append("In this history, a leader sends entries before it has written them, which Figure 2 of the Raft paper does not allow.")
      }
      return ("These logs are possible.", needs.joined(separator: " "))
    case .impossible(let rule, _)?: return ("These logs are impossible.", rule.asSentence + ".")
    case .noHistoryFound?, nil: return ("No history found.", "The logs break no rule that was checked, but may still be impossible.")
    }
  }

  package var winners: String {
    let names = candidacies.filter { $0.canWin }.map { nodeName($0.node) }
    guard let last = names.last else { return "" }
    return (names.count == 1 ? "Only \(last)" : names.dropLast().joined(separator: ", ") + " or \(last)") + " can win the next election."
  }

  /// Which entries the next leader keeps, and which no leader can ever overwrite.
  package var safety: [String] {
    let logs = candidacies.filter { $0.canWin }.map { settings.given.log(of: $0.node) }
    guard let first = logs.first else { return [] }
    if settings.givenLogs.count == 1 { return ["One log cannot show which entries are safe in a larger cluster."] }
    let keptCount = first.entries.indices.prefix { offset in logs.allSatisfy { $0.holds(term: first.entries[offset].term, at: offset) } }
      .count
    let safeCount = settings.given.classicPrefix(voters: candidacies.map { $0.node }).count
    var sentences: [String] = []
    let source = candidacies.first { $0.canWin }.map { nodeName($0.node) } ?? ""
    if safeCount > 0 { sentences.append("Every future leader will have \(Self.indexes(1, safeCount)) of \(source)'s log.") }
    if keptCount > safeCount {
      sentences.append(
        "The next leader will have \(Self.indexes(safeCount + 1, keptCount)) of \(source)'s log\(safeCount > 0 ? " too" : "").")
    }
    let rivals: [NodeID] = settings.givenLogs.enumerated().compactMap { position, log in
      zip(log.entries, first.entries.prefix(keptCount)).contains { $0.term != $1.term } ? NodeID(position + 1) : nil
    }
    if !rivals.isEmpty { sentences.append("The next leader overwrites the entries that differ from those, at \(nodeNames(rivals)).") }
    guard let forecast else {
      let hasMore = settings.givenLogs.contains { $0.entries.count > keptCount }
      if hasMore { sentences.append("Any entry from index \(keptCount + 1) on can still be overwritten.") }
      return sentences.isEmpty ? ["There are no entries."] : sentences
    }
    let open = forecast.indexes.indices.filter { forecast.indexes[$0].index > LogIndex(keptCount) }.prefix(Self.openIndexCountMax)
    return sentences
      + open.map { position in
        // A value that wins only by a tie, or with these very reports, is not safe.
        let isForced = forecast.rows.allSatisfy { $0.outcome.choices[position].isForced } && !forecast.isInDoubt(at: position)
        let index = forecast.indexes[position].index
        return isForced ? "Index \(index): \(forecast.answer(at: position).lead)" : "Index \(index) is still open."
      }
  }

  /// All answers as plain text.
  package var lines: [String] {
    var lines = [possibility.lead, possibility.detail, winners].filter { !$0.isEmpty }
    lines += candidacies.map {
      "  \(nodeName($0.node)) \($0.canWin ? "can" : "cannot") win: it gets the \($0.voters.count == 1 ? "vote" : "votes") of \(nodeNames($0.voters))."
    }
    return lines + safety + (history?.captions.map { "history  " + $0 } ?? [])
  }

  private static func indexes(_ first: Int, _ last: Int) -> String {
    first == last ? "index \(last)" : "indexes \(first) \(last == first + 1 ? "and" : "to") \(last)"
  }
}
